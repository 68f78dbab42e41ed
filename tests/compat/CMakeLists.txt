# Compatibility with released versions: see README.md.
add_executable(state_driver state_driver.c ../state/generate.c ../state/generate_pager.c)
target_include_directories(state_driver PRIVATE ../state)
target_link_libraries(state_driver PRIVATE wf_query wf_rpc)

function(wf_compat_test name script release labels timeout)
  add_test(NAME compat.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py ${ARGN})
  set_tests_properties(compat.${name} PROPERTIES LABELS "${labels}" TIMEOUT ${timeout}
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};WF_RELEASE=${release};PYTHONDONTWRITEBYTECODE=1")
  if(script STREQUAL "demo") # its escalation steps and probes wait only seconds
    set_tests_properties(compat.${name} PROPERTIES RUN_SERIAL ON TIMEOUT 600)
  endif()
endfunction()

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS releases.txt)
file(STRINGS releases.txt releases)
list(TRANSFORM releases REPLACE " .*" "")
list(POP_BACK releases latest)

wf_compat_test(replay replay ${latest} "compat" 1500) # covers every release
set_tests_properties(compat.replay PROPERTIES COST 100)
wf_compat_test(add_release test_add_release ${latest} "compat" 60)
foreach(script stored_data old_entries redaction private_incident)
  wf_compat_test(${script} ${script} ${latest} "compat;real" 600)
endforeach()

# The label "upgrade" runs only in --full. The long timeouts include building a release once.
wf_compat_test(differential differential ${latest} "upgrade" 2400)
foreach(script rolling_upgrade outcomes demo library)
  wf_compat_test(${script} ${script} ${latest} "upgrade;real" 2400)
endforeach()
foreach(release ${releases})
  wf_compat_test(differential.${release} differential ${release} "upgrade" 2400)
  foreach(script stored_data old_entries redaction rolling_upgrade)
    wf_compat_test(${script}.${release} ${script} ${release} "upgrade;real" 2400)
  endforeach()
endforeach()

foreach(release ${releases} ${latest})
  wf_compat_test(downgrade.${release} downgrade ${release} "upgrade;real" 2400)
endforeach()
wf_compat_test(unmigrated unmigrated ${latest} "upgrade;real" 900) # covers every release
wf_compat_test(public_figures public_figures 2857f91c "upgrade;real" 2400)
wf_compat_test(keys_and_headers keys_and_headers 46f3041c "upgrade;real" 2400)
wf_compat_test(downgrade_bucket downgrade_bucket ${latest} "upgrade;real" 2400)
set_tests_properties(compat.downgrade_bucket PROPERTIES SKIP_RETURN_CODE 77)

wf_schedule_journeys()
