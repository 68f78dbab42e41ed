# The console in Chromium, against three real nodes. Each test_*.mjs is a test.
set(run ${PROJECT_SOURCE_DIR}/src/web/build.sh --run)
file(GLOB tests CONFIGURE_DEPENDS test_*.mjs)
list(FILTER tests EXCLUDE REGEX "/test_shell\\.mjs$")
foreach(test ${tests})
  string(REGEX REPLACE ".*/test_(.*)\\.mjs$" "\\1" name ${test})
  add_test(NAME web.${name} COMMAND ${run} node ${test})
  set_tests_properties(web.${name} PROPERTIES LABELS "web;real" TIMEOUT 600 PROCESSORS 2
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR}")
endforeach()
set_tests_properties(web.concurrent_edits PROPERTIES TIMEOUT 1500) # it has about 60 scenarios with two browsers

# web.everywhere tries a sample of the routes and dialogs, and this tries all of them.
add_test(NAME web.everywhere_full COMMAND ${run} node ${CMAKE_CURRENT_SOURCE_DIR}/test_everywhere.mjs --full)
set_tests_properties(web.everywhere_full PROPERTIES LABELS "web;real;full" TIMEOUT 3600 PROCESSORS 2
  ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};WF_HEADLESS_SHELL=1")

# web.shell limits the console's size, so it runs a server with the console of packages, in the folder "packaged".
# That takes a minute to build, so only the pool builds it, when a selected test's command names it.
set(packaged ${PROJECT_BINARY_DIR}/packaged)
file(MAKE_DIRECTORY ${packaged})
file(CREATE_LINK ../watchfire ${packaged}/watchfire SYMBOLIC)
wf_console(wf_small_web small EXCLUDE_FROM_ALL)
add_executable(packaged_watchfired EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/src/daemon/main.c)
set_target_properties(packaged_watchfired PROPERTIES OUTPUT_NAME watchfired RUNTIME_OUTPUT_DIRECTORY ${packaged})
target_link_libraries(packaged_watchfired PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,wf_small_web> wf_daemon wf_version)
add_test(NAME web.shell COMMAND ${run} node ${CMAKE_CURRENT_SOURCE_DIR}/test_shell.mjs $<TARGET_FILE:packaged_watchfired>)
set_tests_properties(web.shell PROPERTIES LABELS "web;real" TIMEOUT 600 PROCESSORS 2 ENVIRONMENT "WF_BUILD=${packaged}")

add_test(NAME lint.web COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../lint/web.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(lint.web PROPERTIES LABELS lint COST 100)

# The journeys take long, so they start early. They use the lighter of Chromium's two programs.
list(FILTER journeys INCLUDE REGEX "^web\\.")
set_property(TEST ${journeys} PROPERTY COST 120)
set_property(TEST ${journeys} APPEND PROPERTY ENVIRONMENT WF_HEADLESS_SHELL=1)
wf_schedule_journeys()
