# libwatchfire, to be installed: shared and static, with headers, pkg-config and CMake config. Both hold
# everything below the client, so that nothing else of Watchfire is needed.
#
# The messages are in a library of their own, which is always static. protobuf-c's structs have the layout of the
# .proto files that a program was built with: it has to bring the descriptors that say so, or a new field would break
# it with the next libwatchfire.so (client/program.h).
set(gen ${PROJECT_BINARY_DIR}/proto/gen)
set(calls ${CMAKE_CURRENT_BINARY_DIR}/include/watchfire/calls.h)
file(GLOB protos CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/proto/watchfire/v1/*.proto)
set(summaries ${PROJECT_SOURCE_DIR}/src/net/rpc/cli_texts.inc)
find_program(AWK awk REQUIRED)
add_custom_command(
  OUTPUT ${calls}
  COMMAND ${AWK} -f ${CMAKE_CURRENT_SOURCE_DIR}/calls.awk ${summaries} ${protos} > ${calls}
  DEPENDS calls.awk ${summaries} ${protos}
  COMMENT "watchfire/calls.h")
file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/include/watchfire)
add_custom_target(watchfire_calls DEPENDS ${calls})

set(parts wf_client wf_rpc wf_http wf_tls wf_proto wf_base wf_messages)
if(TARGET llhttp)
  list(APPEND parts llhttp)
else()
  set(llhttp PkgConfig::LLHTTP)
  set(shared_llhttp libllhttp)
endif()
set(objects)
foreach(part ${parts})
  list(APPEND objects $<TARGET_OBJECTS:${part}>)
endforeach()

add_library(libwatchfire SHARED ${objects} $<TARGET_OBJECTS:wf_public_messages>)
add_library(libwatchfire_static STATIC ${objects})
set_target_properties(wf_public_messages PROPERTIES OUTPUT_NAME watchfire-messages EXPORT_NAME messages)
foreach(library libwatchfire libwatchfire_static)
  add_dependencies(${library} ${parts} watchfire_calls)
  set_target_properties(${library} PROPERTIES
    OUTPUT_NAME watchfire EXPORT_NAME watchfire LINKER_LANGUAGE C
    ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}
    LIBRARY_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
endforeach()
set_target_properties(libwatchfire PROPERTIES VERSION ${PROJECT_VERSION} SOVERSION 0
  LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
target_link_libraries(libwatchfire
  PRIVATE PkgConfig::OPENSSL PkgConfig::UV PkgConfig::NGHTTP2 PkgConfig::JANSSON
          PkgConfig::CYAML PkgConfig::IDN2 PkgConfig::PROTOBUF_C Threads::Threads ${llhttp} m
  INTERFACE wf_public_messages)
target_link_options(libwatchfire PRIVATE
  -Wl,--version-script=${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
if(NOT WF_SANITIZE) # a sanitizer's own symbols come from the program
  target_link_options(libwatchfire PRIVATE -Wl,-z,defs)
endif()
target_include_directories(libwatchfire INTERFACE
  $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>
  $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/watchfire>)

install(TARGETS libwatchfire EXPORT watchfire COMPONENT library
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(TARGETS wf_public_messages EXPORT watchfire COMPONENT library
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(TARGETS libwatchfire_static COMPONENT library
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(FILES watchfire.h COMPONENT library DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(FILES ${calls} COMPONENT library DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/watchfire)
# With the programs, because clients in other languages need these files but not the library.
install(FILES ${protos} COMPONENT programs DESTINATION ${CMAKE_INSTALL_DATADIR}/watchfire/proto/watchfire/v1)
# Google's go under watchfire/, where they are nobody else's.
foreach(header ${WF_PUBLIC_HEADERS})
  file(RELATIVE_PATH name ${gen} ${header})
  get_filename_component(folder ${name} DIRECTORY)
  if(folder MATCHES "^google")
    set(folder watchfire/${folder})
  endif()
  install(FILES ${header} COMPONENT library DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/${folder})
endforeach()

string(REGEX REPLACE "[^/]+" ".." up ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
configure_file(watchfire.pc.in watchfire.pc @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/watchfire.pc COMPONENT library
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
include(CMakePackageConfigHelpers)
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/watchfire-config-version.cmake
  COMPATIBILITY AnyNewerVersion)
install(EXPORT watchfire FILE watchfire-config.cmake NAMESPACE watchfire:: COMPONENT library
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/watchfire)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/watchfire-config-version.cmake COMPONENT library
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/watchfire)
