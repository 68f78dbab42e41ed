# wf_tests(FOLDER LIBRARY...): each test_NAME.c below tests/FOLDER is a ctest "MODULE.NAME", where MODULE is the folder's
# last part. They share the program test_MODULE, which is linked to wf_MODULE and to the folder's other C files.
function(wf_tests folder)
  get_filename_component(module ${folder} NAME)
  set(dir ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
  file(GLOB_RECURSE tests CONFIGURE_DEPENDS ${dir}/*.c)
  list(FILTER tests EXCLUDE REGEX "/tests/net/rpc/proto/") # has a CMakeLists.txt of its own
  wf_exclude_inner_modules(tests ${folder})
  set(helpers ${tests})
  list(FILTER helpers EXCLUDE REGEX "/(test_[^/]*|testcert|fake_node)\\.c$")
  list(FILTER tests INCLUDE REGEX "/test_[^/]*\\.c$")
  set(links ${ARGN} wf_${module} PkgConfig::CMOCKA)
  if(module IN_LIST with_tls)
    list(APPEND links wf_testcert)
  endif()
  if(helpers)
    add_library(wf_tests_${module} STATIC ${helpers})
    wf_test_target(wf_tests_${module} ${dir} ${links})
    list(PREPEND links wf_tests_${module})
  endif()

  set(sources "")
  set(rows "")
  foreach(source ${tests})
    string(REGEX REPLACE ".*/test_(.*)\\.c$" "\\1" name ${source})
    if("${module}.${name}" IN_LIST own_program)
      add_executable(test_${module}_${name} ${source})
      wf_test_target(test_${module}_${name} ${dir} ${links})
      wf_unit_test(${module}.${name} ${source} test_${module}_${name})
    else()
      list(APPEND sources ${source})
      string(APPEND rows " X(${name})")
      set_source_files_properties(${source} PROPERTIES COMPILE_DEFINITIONS WF_TEST_MAIN="wf_test_main_${name}"
        COMPILE_OPTIONS "-include;unit/rename_main.h")
      wf_unit_test(${module}.${name} ${source} test_${module} ${name})
    endif()
  endforeach()
  if(sources)
    configure_file(unit/main.c.in main_${module}.c @ONLY)
    add_executable(test_${module} main_${module}.c ${sources})
    wf_test_target(test_${module} ${dir} ${links})
  endif()
endfunction()

function(wf_test_target target dir)
  target_include_directories(${target} PRIVATE ${dir} ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(${target} PUBLIC ${ARGN})
  target_compile_options(${target} PRIVATE ${quick_compile})
endfunction()

# wf_unit_test(NAME SOURCE PROGRAM ARGUMENT...). The source's folder is a label, by which tests/run.sh selects tests.
# The label "threads" is for TSan, which cannot follow a process that is forked beside threads and starts its own,
# as a program at a terminal does.
function(wf_unit_test name source program)
  set(single_threaded "base|proto|pager|wording|markdown|vfs|state|query|intake|replies|login|holidays|postmortem|site|code|terraform|chaos")
  get_filename_component(labels ${source} DIRECTORY)
  file(RELATIVE_PATH labels ${PROJECT_SOURCE_DIR} ${labels})
  file(STRINGS ${source} starts_threads REGEX "pthread_create|wf_task_start" LIMIT_COUNT 1)
  file(STRINGS ${source} forks REGEX "run_at_terminal" LIMIT_COUNT 1)
  if(NOT forks AND (starts_threads OR NOT name MATCHES "^(${single_threaded})\\."))
    list(APPEND labels threads)
  endif()
  add_test(NAME ${name} COMMAND ${yielding} $<TARGET_FILE:${program}> ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS "unit;${labels}" TIMEOUT 900)
  if(name MATCHES "^(state|query|degraded|api)\\.") # SQLite allocates and frees many small blocks for each statement
    set_property(TEST ${name} PROPERTY ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.tcache_count=4096)
  endif()
endfunction()

# wf_slow_case(MODULE NAME CASE): moves a cmocka case from MODULE.NAME to MODULE.NAME_slow, which runs only in --full.
function(wf_slow_case module name case)
  set(test ${module}.${name})
  get_test_property(${test} LABELS labels)
  add_test(NAME ${test}_slow COMMAND ${yielding} $<TARGET_FILE:test_${module}> ${name})
  set_tests_properties(${test}_slow PROPERTIES LABELS "${labels};full" TIMEOUT 900 ENVIRONMENT WF_ONLY_CASE=${case}
    FAIL_REGULAR_EXPRESSION "PASSED +. 0 test") # the case was renamed
  set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT WF_SKIP_CASE=${case})
endfunction()
