# The plugin protocol is compiled here, so that it stays out of the descriptors that nodes serve.
set(out ${CMAKE_CURRENT_BINARY_DIR}/gen)
file(MAKE_DIRECTORY ${out})
add_custom_command(
  OUTPUT ${out}/plugin.pb-c.c ${out}/plugin.pb-c.h
  COMMAND ${CMAKE_COMMAND} -DPROTOC_C=${PROTOC_C} -DOUT=${out} -DCOPY=${CMAKE_CURRENT_BINARY_DIR}/copy
          "-DIMPORTS=${CMAKE_CURRENT_SOURCE_DIR};/usr/include" -DFILES=plugin.proto
          -P ${PROJECT_SOURCE_DIR}/proto/messages.cmake
  DEPENDS plugin.proto ${PROJECT_SOURCE_DIR}/proto/messages.cmake VERBATIM)
add_library(wf_terraform_messages STATIC ${out}/plugin.pb-c.c)
target_include_directories(wf_terraform_messages SYSTEM PUBLIC ${out})
target_compile_options(wf_terraform_messages PRIVATE -w ${generated_code})

wf_dependency(MPACK mpack)
wf_module(config/terraform wf_terraform_messages wf_client wf_code)

# The CLI uses this module only for its export, and does not need libmpack.
add_library(wf_terraform_plugin INTERFACE)
target_link_libraries(wf_terraform_plugin INTERFACE wf_terraform PkgConfig::MPACK)

add_executable(terraform-provider-watchfire main.c)
target_link_libraries(terraform-provider-watchfire PRIVATE wf_terraform_plugin)
set_target_properties(terraform-provider-watchfire PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
install(TARGETS terraform-provider-watchfire RUNTIME DESTINATION . COMPONENT terraform EXCLUDE_FROM_ALL)
