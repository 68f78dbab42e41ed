# The examples of docs/examples, built from an installed tree and run against a node.
if(TARGET watchfired AND TARGET watchfire)
  add_test(NAME examples.installed
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/installed.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}
            ${CMAKE_INSTALL_LIBDIR} "${WF_SANITIZE}")
  set_tests_properties(examples.installed PROPERTIES LABELS "system;real" TIMEOUT 300)
  add_test(NAME examples.guide COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/guide.py ${WF_SANITIZE})
  set_tests_properties(examples.guide PROPERTIES LABELS "system;real" TIMEOUT 600
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONPATH=${PROJECT_SOURCE_DIR}/tests;PYTHONDONTWRITEBYTECODE=1")
  # guide.py compiles this file itself. The target gives clang-tidy its flags.
  add_library(guide_tasks OBJECT EXCLUDE_FROM_ALL guide_tasks.c)
  target_include_directories(guide_tasks PRIVATE ${PROJECT_SOURCE_DIR}/src/client ${PROJECT_BINARY_DIR}/src/client/include)
  target_link_libraries(guide_tasks PRIVATE wf_public_messages)
  add_dependencies(guide_tasks watchfire_calls)
endif()

wf_schedule_journeys()
