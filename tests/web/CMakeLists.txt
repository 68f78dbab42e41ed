# The console in Chromium, against three real nodes. Each test_*.mjs is a test.
set(run ${PROJECT_SOURCE_DIR}/src/web/build.sh --run)
file(GLOB tests CONFIGURE_DEPENDS test_*.mjs)
foreach(test ${tests})
  string(REGEX REPLACE ".*/test_(.*)\\.mjs$" "\\1" name ${test})
  add_test(NAME web.${name} COMMAND ${run} node ${test})
  set_tests_properties(web.${name} PROPERTIES LABELS "web;real" TIMEOUT 600 PROCESSORS 2
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR}")
endforeach()

add_test(NAME lint.web COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../lint/web.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(lint.web PROPERTIES LABELS lint COST 100)
