add_test(NAME compat.convert COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/convert.py)
set_tests_properties(compat.convert PROPERTIES LABELS "compat;real" TIMEOUT 600
  ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")

wf_schedule_journeys()
