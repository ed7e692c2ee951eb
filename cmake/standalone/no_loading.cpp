// Keeps the standalone program from loading shared libraries. They would bring a second C library
// along, and crash unless it is of the same version as the one that is linked in.

#include <nss.h>

#include <array>

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
// The linker puts these in the place of dlopen and dlerror.
extern "C" void* __wrap_dlopen(const char* /*file*/, int /*mode*/) {
  return nullptr;
}

extern "C" char* __wrap_dlerror() {
  static auto reason = std::to_array(
      "this is the standalone program, which loads no plug-ins; an installed flatline does "
      "(docs/guide/INSTALL.md)");
  return reason.data();
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)

namespace {

// The C library has these two sources of host names inside. It would load any other that
// /etc/nsswitch.conf names.
[[gnu::constructor]] void choose_sources_of_host_names() {
  __nss_configure_lookup("hosts", "files dns");
}

}  // namespace
