if(TARGET watchfired)
add_test(NAME hostile.port COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/hostile.py)
set_tests_properties(hostile.port PROPERTIES LABELS "hostile;real" TIMEOUT 900 PROCESSORS 3 RESOURCE_LOCK load COST 1000
  ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR}")

# The sanitizers see what the release build may survive.
set(seconds 5)
if(WF_SANITIZE MATCHES address)
  set(seconds 30)
endif()
add_test(NAME hostile.calls COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/calls.py --seconds ${seconds})
set_tests_properties(hostile.calls PROPERTIES LABELS "hostile;real;calls" TIMEOUT 300
  ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
endif()
