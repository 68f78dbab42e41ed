# The public interfaces against those of the latest release: see baseline.py.
add_executable(interfaces interfaces.c)
target_link_libraries(interfaces PRIVATE wf_daemon wf_cli)
target_link_options(interfaces PRIVATE -Wl,--wrap=wf_rpc_server_requests)

set(checks Interfaces Protobuf)
if(CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo") # abidiff reads the types from the debug information
  list(APPEND checks Abi)
endif()
foreach(check ${checks})
  string(TOLOWER ${check} name)
  add_test(NAME baseline.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/test_baseline.py ${check})
  set_tests_properties(baseline.${name} PROPERTIES LABELS compat TIMEOUT 300
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
endforeach()
