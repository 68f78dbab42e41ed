# The simulator of whole nodes. sim.short is the smoke test, sim.same shows that one seed is one run,
# sim.guards that the guards are needed, sim.regressions that what failed once does not; sim.fresh runs
# four minutes of seeds that nobody has run. tests/sim/run.sh runs as many as one likes.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(sim ${sources})
target_link_libraries(sim PRIVATE wf_daemon wf_client)
target_link_options(sim PRIVATE -Wl,--wrap=wf_board_time,--wrap=wf_check_start,--wrap=wf_check_cancel
  -Wl,--wrap=wf_clock_mono_ns)

set(seeds 400)
set(fresh_seconds 240)
if(WF_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  set(seeds 60)
  set(fresh_seconds 60)
endif()
add_test(NAME sim.short COMMAND sim --seeds ${seeds} --quiet)
add_test(NAME sim.two_lists COMMAND sim --two-lists --seeds 8 --quiet)
math(EXPR pager_seeds "${seeds} / 10")
add_test(NAME sim.pager COMMAND sim --pager --seeds ${pager_seeds} --quiet)
math(EXPR probe_seeds "${seeds} / 20")
add_test(NAME sim.probes COMMAND sim --probes --seeds ${probe_seeds} --quiet)
set_tests_properties(sim.probes PROPERTIES LABELS sim TIMEOUT 900)
foreach(script same regressions)
  add_test(NAME sim.${script}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh $<TARGET_FILE:sim>)
endforeach()
math(EXPR gossip_seeds "${seeds} / 20")
add_test(NAME sim.gossip COMMAND sim --gossip --seeds ${gossip_seeds} --quiet)
math(EXPR gasp_seeds "${seeds} / 30")
add_test(NAME sim.gasp COMMAND sim --gasp --seeds ${gasp_seeds} --quiet)
add_test(NAME sim.together COMMAND sim --gossip --probes --gasp --seeds 1 --quiet)
add_test(NAME sim.fresh
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fresh.sh $<TARGET_FILE:sim> ${fresh_seconds})
set_tests_properties(sim.short sim.two_lists sim.pager sim.same sim.regressions sim.fresh PROPERTIES LABELS sim TIMEOUT 900)
set_tests_properties(sim.fresh PROPERTIES COST ${fresh_seconds}) # begins first, the others run beside it
set_tests_properties(sim.gossip sim.gasp sim.together PROPERTIES LABELS sim TIMEOUT 900)

# What shows that the simulator finds bugs does so in the fastest build, once: each guard is needed, and three
# planted bugs are found. mutants.sh by itself plants all of them, which takes some minutes.
if(CMAKE_BUILD_TYPE MATCHES "^Rel" AND CMAKE_GENERATOR STREQUAL "Ninja"
    AND NOT WF_SANITIZE AND NOT WF_COVERAGE)
  add_test(NAME sim.guards COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/guards.sh $<TARGET_FILE:sim>)
  add_test(NAME sim.mutants COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/mutants.sh
    --build ${PROJECT_BINARY_DIR} acknowledge-before-fsync dedup-forgets-early two-commanders)
  set_tests_properties(sim.guards sim.mutants PROPERTIES LABELS sim TIMEOUT 900)
endif()
