# What the build and the tests need from conda-forge. tools/demo and tools/test use this where apt or root is missing.
name: flatline
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx >=16  # On macOS: clangxx >=22
  - cmake >=4.4
  - ninja
  - python >=3.9
  - libboost-devel
  - eigen
  - nlohmann_json
  - catch2
  - zlib
  - yaml
  - rapidjson
  - libutf8proc
