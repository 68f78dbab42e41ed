# How ctest schedules the tests of journeys.txt. Servers use CPU time even while they only wait, and so does the test
# that polls them. So only a few journeys run at once, from the start, and unit tests use the time in which they wait.
include(ProcessorCount)
ProcessorCount(cores)
math(EXPR journeys_at_once "${cores} + 2")
set(CTEST_RESOURCE_SPEC_FILE ${CMAKE_CURRENT_BINARY_DIR}/resources.json)
file(CONFIGURE OUTPUT ${CTEST_RESOURCE_SPEC_FILE} CONTENT [[
{"version": {"major": 1, "minor": 0}, "local": [{"journeys": [{"id": "0", "slots": @journeys_at_once@}]}]}
]])

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/journeys.txt)
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/journeys.txt journeys REGEX "^[a-z]")

# Call it at the end of each folder that has journeys. A journey's own COST, above 100, starts it earlier.
function(wf_schedule_journeys)
  get_property(tests DIRECTORY PROPERTY TESTS)
  foreach(name ${tests})
    if(name IN_LIST journeys)
      set_tests_properties(${name} PROPERTIES RESOURCE_GROUPS journeys:1 PROCESSORS 1)
      get_test_property(${name} COST cost)
      if(NOT cost)
        set_tests_properties(${name} PROPERTIES COST 100)
      endif()
    endif()
  endforeach()
endfunction()
