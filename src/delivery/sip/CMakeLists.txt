# watchfire-sip is optional. libre's API and soname change between Debian releases, so it is linked statically.
find_library(LIBRE libre.a)
find_library(LIBREM librem.a)
find_path(LIBRE_INCLUDE re/re.h)
set(version "")
if(LIBRE AND LIBREM AND LIBRE_INCLUDE)
  get_filename_component(folder ${LIBRE} DIRECTORY)
  file(STRINGS ${folder}/pkgconfig/libre.pc version REGEX "^Version: (1\\.1|2\\.0)\\.")
endif()
if(NOT version)
  message(WARNING "libre (1.1 or 2.0) or librem is missing, so this build cannot call over SIP. Get them with: deploy/deps.sh build")
  unset(LIBRE CACHE)
  unset(LIBREM CACHE)
  unset(LIBRE_INCLUDE CACHE)
  return()
endif()

wf_module(delivery/sip ${LIBREM} ${LIBRE} PkgConfig::OPENSSL PkgConfig::JANSSON PkgConfig::GLIB PkgConfig::ZLIB Threads::Threads resolv m)
target_include_directories(wf_sip SYSTEM PUBLIC ${LIBRE_INCLUDE})
# See libre_hooks.h. Without --undefined, the linker would not find the hooks, because they come before libre.
target_link_options(wf_sip INTERFACE LINKER:--undefined=wf_libre_hooks_init
  LINKER:--wrap=sip_auth_authenticate,--wrap=sip_contact_set,--wrap=sip_dialog_route,--wrap=tls_set_verify_server)
add_executable(watchfire-sip main.c)
target_link_libraries(watchfire-sip PRIVATE wf_sip)
# A node looks for it in the folder of its own binary.
set_target_properties(watchfire-sip PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
add_dependencies(watchfired watchfire-sip)
install(TARGETS watchfire-sip RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR} COMPONENT programs)
