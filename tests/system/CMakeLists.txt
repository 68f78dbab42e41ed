# Real nodes on loopback. Most tests take less than a minute; the time-out is only for those that hang.
if(TARGET watchfired)
  foreach(name late short_disks hung_disk failed_sync failed_read damaged_image no_quorum no_quorum_ways forged_spool providers health chat practice reports failover refusals access login oidc membership strangers vouching misled apart misled_backup innocent stolen_key backup every_disk two_lives shut_out odd_node cli
    service probes lost_directory lost_folder all_move moving importing as_code full_cluster clock lost_quorum second_recovery forged_recovery replacing another_ca bad_member forged_gossip
    status_site autopilot farewell unwell member_key set_back term_twice rules intake first_page ntfy handshakes memory revoked_answers shares unread balancer plans remade_state fallen_back parked deserted expired)
    add_test(NAME system.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
    set_tests_properties(system.${name} PROPERTIES LABELS "system;real" TIMEOUT 600
      ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
  endforeach()

  # Loaded into nodes, it plants faults. The nodes bring their own sanitizer.
  add_library(planted MODULE planted.c)
  set_target_properties(planted PROPERTIES LINK_OPTIONS "" COMPILE_OPTIONS "-Wall;-fvisibility=default")
  add_dependencies(watchfired planted)

  # These say so when the one is not root, and the other has no server.
  set_tests_properties(system.service system.ntfy PROPERTIES SKIP_RETURN_CODE 77)

  # The story a stranger runs first.
  add_test(NAME system.demo COMMAND ${PROJECT_SOURCE_DIR}/deploy/demo.sh --check)
  set_tests_properties(system.demo PROPERTIES LABELS "system;real" TIMEOUT 600 RUN_SERIAL ON
    ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};WF_DEMO_DIR=${CMAKE_CURRENT_BINARY_DIR}/demo")
endif()
