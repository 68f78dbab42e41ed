# Real nodes on loopback. Most tests take less than a minute; the time-out is only for those that hang.
if(TARGET watchfired)
  set(environment WF_BUILD=${CMAKE_BINARY_DIR} PYTHONPATH=${PROJECT_SOURCE_DIR}/tests PYTHONDONTWRITEBYTECODE=1)

  # Every Python file in a topic's folder is a test. Shared modules are in tests/harness.
  file(GLOB scripts CONFIGURE_DEPENDS */*.py)
  foreach(script ${scripts})
    get_filename_component(name ${script} NAME_WE)
    add_test(NAME system.${name} COMMAND /usr/bin/python3 ${script})
    set_tests_properties(system.${name} PROPERTIES LABELS "system;real" TIMEOUT 600 ENVIRONMENT "${environment}")
    file(STRINGS ${script} kills REGEX "[._]kill\\(|SIGKILL|[^a-z_]lose\\(" LIMIT_COUNT 1)
    if(kills) # what it loses once must fail the run, so it is never retried
      set_property(TEST system.${name} APPEND PROPERTY LABELS crash)
    endif()
  endforeach()

  # For tests/journeys.txt: one step of crashes.py.
  add_test(NAME system.contained_crash COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/recovery/crashes.py short)
  set_tests_properties(system.contained_crash PROPERTIES LABELS "system;real;crash" TIMEOUT 600 ENVIRONMENT "${environment}")

  # For tests/journeys.txt: terraform_team.py with one of its two tools.
  add_test(NAME system.opentofu_team COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/configuration/terraform_team.py tofu)
  set_tests_properties(system.opentofu_team PROPERTIES LABELS "system;real;crash" TIMEOUT 600 ENVIRONMENT "${environment}"
    SKIP_RETURN_CODE 77 COST 120)

  # These crash servers with planted bugs.
  set_property(TEST system.crashes system.crash_blame system.crash_loops system.parked system.skip_command system.skip_paging
    system.skip_single APPEND PROPERTY LABELS crash)

  # Loaded into nodes, it plants faults. The nodes bring their own sanitizer.
  add_library(planted MODULE planted.c)
  set_target_properties(planted PROPERTIES LINK_OPTIONS "" COMPILE_OPTIONS "-Wall;-fvisibility=default")
  add_dependencies(watchfired planted)

  # These are skipped without root, or without their tools from conda-forge.
  set_tests_properties(system.artifacts system.service system.ntfy system.deploy_helm system.deploy_compose
    system.helm_recovery system.helm_values system.compose_recovery
    system.terraform_team system.terraform_kinds system.terraform_failover system.terraform_plans system.terraform_keeps
    system.s3_backups system.s3_checks system.s3_restore system.s3_rehearsal system.backup_key system.differential_backups
    system.probe_secrets system.packaged_unit system.mailboxes system.breakages_backups system.breakages_senders system.ordinary_life
    PROPERTIES SKIP_RETURN_CODE 77)

  # These journeys mostly wait, so they start early, beside the unit tests.
  set_tests_properties(system.probes system.parser_process system.backup system.sip_outage system.no_quorum
    system.problem_alerts system.backup_pager PROPERTIES COST 150)

  # Each of these runs several clusters at once.
  set_tests_properties(system.breakages_servers system.breakages_network system.ordinary_life PROPERTIES PROCESSORS 3)

  # It plays five faults in a row, and waits as long as the rules do.
  set_tests_properties(system.prometheus_rules PROPERTIES TIMEOUT 1800)

  # For tests/sanitized.txt: the path tests of doctor_faults.py, without its many faults.
  if(WF_SANITIZE)
    add_test(NAME system.doctor_healthy
      COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/setup/doctor_faults.py no-fault)
    set_tests_properties(system.doctor_healthy PROPERTIES LABELS "system;real" TIMEOUT 600 ENVIRONMENT "${environment}")
  endif()

  # The story a stranger runs first. Its ports are below those that the other tests choose.
  add_test(NAME system.demo COMMAND ${PROJECT_SOURCE_DIR}/deploy/demo.sh --check)
  set_tests_properties(system.demo PROPERTIES LABELS "system;real;crash" TIMEOUT 600 COST 200
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};WF_DEMO_DIR=${CMAKE_CURRENT_BINARY_DIR}/demo;WF_DEMO_PORT=9411")

  wf_schedule_journeys()
endif()
