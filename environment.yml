# What the build and the tests need from conda-forge. tools/demo and tools/test use this where apt or root is missing.
name: flatline
channels:
  - conda-forge
  - nodefaults
dependencies:
  - cxx-compiler
  - cmake >=3.25
  - ninja
  - python >=3.9
  - libboost-devel
  - eigen
  - nlohmann_json
  - fmt
  - catch2
  - zlib
  - yaml
  - rapidjson
  - libutf8proc
