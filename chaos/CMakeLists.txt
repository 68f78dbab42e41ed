# The chaos bench: programs in <build>/chaos/, their cores as libraries for tests/chaos, and real runs
# (label chaos). chaos/README.md tells what there is.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
add_library(wf_chaos INTERFACE) # what the unit tests link: every part

# wf_chaos_part(FOLDER PROGRAM DEPS...): chaos/FOLDER as the library wf_chaos_FOLDER, and its main.c as
# PROGRAM.
function(wf_chaos_part folder program)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.c)
  list(FILTER sources EXCLUDE REGEX "/main\\.c$")
  if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/main.c)
    return()
  endif()
  add_library(wf_chaos_${folder} STATIC ${sources})
  target_include_directories(wf_chaos_${folder} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(wf_chaos_${folder} PUBLIC wf_base ${ARGN})
  target_link_libraries(wf_chaos INTERFACE wf_chaos_${folder})
  add_executable(${program} ${folder}/main.c)
  target_link_libraries(${program} PRIVATE wf_chaos_${folder})
endfunction()

wf_chaos_part(wan wan)
wf_chaos_part(check history-check PkgConfig::JANSSON)

add_test(NAME chaos.wan COMMAND /usr/bin/python3 ${PROJECT_SOURCE_DIR}/tests/chaos/wan.py)
set_tests_properties(chaos.wan PROPERTIES LABELS "chaos;real" TIMEOUT 180 RUN_SERIAL ON
  ENVIRONMENT "WF_BUILD=${PROJECT_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")

add_test(NAME chaos.company_judge COMMAND /usr/bin/python3 -B -m unittest company.test_judge
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(chaos.company_judge PROPERTIES LABELS unit TIMEOUT 60)

# Short real runs with seeds of their own; chaos/README.md has the long ones.
if(TARGET watchfired)
  foreach(name leader-kill region-dark one-way-cut loss pause all-kill power-cut-all fsync-eio udp-blocked paging no-quorum
               sip-last-resort incident commanding split-command cut-off flood silent-leader)
    add_test(NAME chaos.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh ${name} --seconds 15)
    set_tests_properties(chaos.${name} PROPERTIES LABELS "chaos;real" TIMEOUT 300 PROCESSORS 3 RESOURCE_LOCK load COST 1000
      ENVIRONMENT "WF_BUILD=${PROJECT_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
  endforeach()
  set_tests_properties(chaos.incident chaos.commanding PROPERTIES TIMEOUT 900)
  set_tests_properties(chaos.cut-off chaos.flood PROPERTIES TIMEOUT 1500)

  add_test(NAME chaos.lost-region COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh lost-region)
  set_tests_properties(chaos.lost-region PROPERTIES LABELS "chaos;real" TIMEOUT 900 PROCESSORS 3 RESOURCE_LOCK load COST 1000
    ENVIRONMENT "WF_BUILD=${PROJECT_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")

  # Loaded into nodes, which bring their own sanitizer.
  add_library(planted_bug MODULE planted_bug.c)
  set_target_properties(planted_bug PROPERTIES LINK_OPTIONS "" COMPILE_OPTIONS "-Wall;-fvisibility=default")
  target_link_libraries(planted_bug PRIVATE PkgConfig::JANSSON)
  add_dependencies(watchfired planted_bug)
  add_test(NAME chaos.bugs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bugs.py)
  set_tests_properties(chaos.bugs PROPERTIES LABELS "chaos;real" TIMEOUT 1200 PROCESSORS 3 RESOURCE_LOCK load COST 1000
    ENVIRONMENT "WF_BUILD=${PROJECT_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
endif()
