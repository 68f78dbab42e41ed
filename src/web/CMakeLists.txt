# The console as a table of files (api/http/console.h). All presets share one bundle: see build.sh.
set(WF_CONSOLE_BUNDLE "" CACHE FILEPATH "A C file from build.sh, to embed instead of building the console")
if(WF_CONSOLE_BUNDLE)
  add_library(wf_web STATIC ${WF_CONSOLE_BUNDLE})
  target_include_directories(wf_web PRIVATE ${PROJECT_SOURCE_DIR}/src)
  return()
endif()
find_program(NPM npm)
if(NOT NPM)
  wf_missing("npm is missing")
endif()
file(GLOB_RECURSE sources CONFIGURE_DEPENDS * ${PROJECT_SOURCE_DIR}/proto/watchfire/v1/*.proto
  ${PROJECT_SOURCE_DIR}/src/proto/kinds.h ${PROJECT_SOURCE_DIR}/src/proto/previewable.c ${PROJECT_SOURCE_DIR}/docs/*)
# The manual includes the Terraform provider's reference, if this build's programs can run here.
set(provider "")
if(NOT CMAKE_CROSSCOMPILING AND NOT WF_SANITIZE)
  set(provider $<TARGET_FILE:terraform-provider-watchfire>)
  foreach(file config/terraform/catalog.c config/terraform/reference.c proto/traits.c net/rpc/cli_texts.inc)
    list(APPEND sources ${PROJECT_SOURCE_DIR}/src/${file})
  endforeach()
endif()
add_custom_command(
  OUTPUT console_files.c
  COMMAND ${CMAKE_COMMAND} -E env WF_TERRAFORM_PROVIDER=${provider}
          ${CMAKE_CURRENT_SOURCE_DIR}/build.sh ${CMAKE_CURRENT_BINARY_DIR}/console_files.c
  DEPENDS ${sources} VERBATIM
  COMMENT "console")
add_library(wf_web STATIC console_files.c)
target_include_directories(wf_web PRIVATE ${PROJECT_SOURCE_DIR}/src)
