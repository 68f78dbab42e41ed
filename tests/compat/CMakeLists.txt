# Compatibility with released versions: see README.md.
add_executable(state_driver state_driver.c ../state/generate.c ../state/generate_pager.c)
target_include_directories(state_driver PRIVATE ../state)
target_link_libraries(state_driver PRIVATE wf_state wf_rpc)

function(wf_compat_test name labels timeout)
  add_test(NAME compat.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(compat.${name} PROPERTIES LABELS "${labels}" TIMEOUT ${timeout}
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
endfunction()

wf_compat_test(replay "compat" 600)
wf_compat_test(stored_data "compat;real" 600)
wf_compat_test(redaction "compat;real" 600)

# These need the release's binaries. The timeout includes building them once.
wf_compat_test(differential "upgrade" 2400)
wf_compat_test(rolling_upgrade "upgrade;real" 2400)
