# Every fuzz_<x>.c here is one fuzz target; README.md says how to add one.
file(GLOB targets CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_*.c)
set(WF_FUZZ_SECONDS 10 CACHE STRING "How long ctest fuzzes each target after replaying its corpus")

add_custom_target(fuzz_targets)
foreach(source ${targets})
  get_filename_component(target ${source} NAME_WE)
  string(REGEX REPLACE "^fuzz_" "" short ${target})
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${short})

  # "// links: wf_rpc wf_http" in the source names the libraries.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(STRINGS ${source} links REGEX "^// links: " LIMIT_COUNT 1)
  if(NOT links)
    message(FATAL_ERROR "${target}.c has no line '// links: <libraries>'")
  endif()
  string(REGEX REPLACE "^// links: +" "" links "${links}")
  separate_arguments(links)
  if("wf_sip" IN_LIST links AND NOT TARGET wf_sip) # a build without libre
    continue()
  endif()
  file(GLOB seeds ${corpus}/*)
  if(NOT seeds)
    message(FATAL_ERROR "${target}.c has no seeds in tests/fuzz/corpus/${short}")
  endif()

  add_executable(${target} ${source})
  add_dependencies(fuzz_targets ${target})
  target_link_libraries(${target} PRIVATE ${links})
  if(WF_FUZZ)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    set(found ${CMAKE_CURRENT_BINARY_DIR}/found/${short}/)
    file(MAKE_DIRECTORY ${found})
    # What is found goes into the build tree; the corpus of the source tree is only read.
    add_test(NAME fuzz.${short}
      COMMAND ${yielding} $<TARGET_FILE:${target}> -max_total_time=${WF_FUZZ_SECONDS} -timeout=10
              -rss_limit_mb=2048 -print_final_stats=1 -artifact_prefix=${found} ${found} ${corpus})
  else()
    target_sources(${target} PRIVATE replay.c)
    target_compile_options(${target} PRIVATE ${quick_compile})
    add_test(NAME fuzz.${short} COMMAND ${yielding} $<TARGET_FILE:${target}> ${corpus})
  endif()
  set_tests_properties(fuzz.${short} PROPERTIES LABELS fuzz TIMEOUT 300)
endforeach()
target_include_directories(fuzz_spool PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_include_directories(fuzz_slash PRIVATE ${PROJECT_SOURCE_DIR}/tests)
