# The console and the manual as a table of files (api/http/console.h). All presets share the work of build.sh.
#
# Bundling is the longest step of a first build, and uses one core. Ninja starts steps in the order of their
# declaration, with those of subdirectories last, so the top CMakeLists.txt includes this file before any module.
set(WF_CONSOLE_BUNDLE "" CACHE FILEPATH "A C file from build.sh, to embed instead of building the console")
string(COMPARE EQUAL "${CMAKE_BUILD_TYPE}" Release is_release)
option(WF_SMALL_CONSOLE "Minify and compress the console as packages do, which takes twice as long" ${is_release})

# wf_console(LIBRARY VARIANT [EXCLUDE_FROM_ALL]): VARIANT is quick or small, as for build.sh.
function(wf_console library variant)
  set(root ${PROJECT_SOURCE_DIR})
  set(build ${CMAKE_COMMAND} -E env WF_CONSOLE=${variant})
  set(out ${CMAKE_CURRENT_BINARY_DIR}/${library})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${root}/src/web/* ${root}/proto/watchfire/v1/*.proto
    ${root}/src/proto/kinds.h ${root}/src/proto/previewable.c ${root}/src/proto/field_table.inc)
  add_custom_command(
    OUTPUT ${out}.bundled
    COMMAND ${build} ${root}/src/web/build.sh --bundle
    COMMAND ${CMAKE_COMMAND} -E touch ${out}.bundled
    DEPENDS ${sources} VERBATIM
    COMMENT "console")
  add_custom_target(${library}_bundle DEPENDS ${out}.bundled) # so that it does not wait for the provider

  # The manual includes the Terraform provider's reference, if this build's programs can run here.
  file(GLOB_RECURSE manual CONFIGURE_DEPENDS ${root}/docs/*)
  set(provider "")
  if(NOT CMAKE_CROSSCOMPILING AND NOT WF_SANITIZE)
    set(provider $<TARGET_FILE:terraform-provider-watchfire>)
    foreach(file config/terraform/catalog.c config/terraform/reference.c proto/field_table.inc net/rpc/cli_texts.inc)
      list(APPEND manual ${root}/src/${file})
    endforeach()
  endif()
  add_custom_command(
    OUTPUT ${out}.c
    COMMAND ${build} WF_TERRAFORM_PROVIDER=${provider} ${root}/src/web/build.sh ${out}.c
    DEPENDS ${out}.bundled ${manual} VERBATIM
    COMMENT "manual")
  add_library(${library} STATIC ${ARGN} ${out}.c)
  add_dependencies(${library} ${library}_bundle)
  target_include_directories(${library} PRIVATE ${root}/src)
endfunction()

if(WF_CONSOLE_BUNDLE)
  add_library(wf_web STATIC ${WF_CONSOLE_BUNDLE})
  target_include_directories(wf_web PRIVATE ${PROJECT_SOURCE_DIR}/src)
  return()
endif()
execute_process(COMMAND ${PROJECT_SOURCE_DIR}/deploy/need_node.sh RESULT_VARIABLE node_failed ERROR_VARIABLE node_error)
if(node_failed)
  message(FATAL_ERROR "${node_error}")
endif()
find_program(NPM npm)
if(NOT NPM)
  wf_missing("npm is missing")
endif()
if(WF_SMALL_CONSOLE)
  wf_console(wf_web small)
else()
  wf_console(wf_web quick)
endif()
