# docs/guide/ci.md shows how to use this image.
FROM debian:12-slim AS build
# tools/standalone fetches GCC 16 and CMake 4.4 with micromamba.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates
COPY . /flatline
RUN /flatline/tools/standalone /out/flatline

# Only the program: docker build --target program --output . .
FROM scratch AS program
COPY --from=build /out/flatline /flatline

# A job of GitLab needs a shell and git, and no entry point.
FROM debian:12-slim
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates git && rm -rf /var/lib/apt/lists/*
COPY --from=build /out/flatline /usr/local/bin/flatline
COPY tools/gate /usr/local/bin/flatline-gate
CMD ["flatline", "help"]
