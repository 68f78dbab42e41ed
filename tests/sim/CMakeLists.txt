# The simulator of whole nodes. sim.short is the smoke test, sim.same shows that one seed is one run,
# sim.guards that the guards are needed, sim.regressions that what failed once does not; sim.fresh runs
# four minutes of seeds that nobody has run. tests/sim/run.sh runs as many as one likes.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(sim ${sources})
set_target_properties(sim PROPERTIES WF_KEEP_DEBUG ON)
target_link_libraries(sim PRIVATE wf_daemon wf_client)
target_link_options(sim PRIVATE -Wl,--wrap=wf_board_time,--wrap=wf_check_start,--wrap=wf_check_cancel
  -Wl,--wrap=wf_checker_lookups,--wrap=wf_merge_copy
  -Wl,--wrap=wf_clock_mono_ns)

# Half of a run's time is SQLite's. Its archive, where there is one, is the same code without the shared
# library's detour for each inner call.
find_library(SQLITE_ARCHIVE libsqlite3.a HINTS ${SQLITE_LIBDIR})
if(SQLITE_ARCHIVE)
  target_link_libraries(sim PRIVATE "$<LINK_LIBRARY:WHOLE_ARCHIVE,${SQLITE_ARCHIVE}>" m)
endif()
if(WF_SANITIZE)
  target_compile_definitions(sim PRIVATE SIM_PLAIN_MALLOC)
endif()

set(slower 1)
set(fresh_seconds 240)
if(WF_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  set(slower 7)
  set(fresh_seconds 60)
endif()

function(wf_sim name)
  add_test(NAME sim.${name} COMMAND ${yielding} ${ARGN})
  set_tests_properties(sim.${name} PROPERTIES LABELS sim TIMEOUT 900 COST 30)
endfunction()

# wf_seeds(NAME SEEDS OPTION...): the first seeds; fewer of them in a slower build. In the fastest build, sim.NAME
# has a tenth of them, and sim.NAME_more has the rest, for tests/run.sh --full.
function(wf_seeds name seeds)
  math(EXPR seeds "(${seeds} + ${slower} - 1) / ${slower}")
  if(slower EQUAL 1)
    math(EXPR more "${seeds} * 9 / 10")
    math(EXPR seeds "${seeds} - ${more}")
    math(EXPR next "${seeds} + 1")
    wf_sim(${name}_more $<TARGET_FILE:sim> ${ARGN} --seed ${next} --seeds ${more} --quiet)
    set_property(TEST sim.${name}_more APPEND PROPERTY LABELS full)
  endif()
  wf_sim(${name} $<TARGET_FILE:sim> ${ARGN} --seeds ${seeds} --quiet)
endfunction()

wf_seeds(short 300)
wf_seeds(two_lists 8 --two-lists)
wf_seeds(misled 60 --misled)
wf_seeds(pager 40 --pager)
wf_seeds(probes 20 --probes)
wf_seeds(gossip 20 --gossip)
wf_seeds(gasp 14 --gasp)
wf_seeds(together 6 --gossip --probes --gasp)
wf_seeds(links 2000 --links)
wf_sim(same ${CMAKE_CURRENT_SOURCE_DIR}/same.sh $<TARGET_FILE:sim>)
set_property(TEST sim.same APPEND PROPERTY LABELS full)
wf_sim(regressions ${CMAKE_CURRENT_SOURCE_DIR}/regressions.sh $<TARGET_FILE:sim>)
wf_sim(fresh ${CMAKE_CURRENT_SOURCE_DIR}/fresh.sh $<TARGET_FILE:sim> ${fresh_seconds})
set_tests_properties(sim.fresh PROPERTIES COST ${fresh_seconds}) # begins first, the others run beside it
set_property(TEST sim.fresh APPEND PROPERTY LABELS full) # only in tests/run.sh --full

# What shows that the simulator finds bugs does so in the fastest build, once: each guard is needed, and ten
# planted bugs are found. mutants.sh by itself plants all of them, which takes some minutes.
if(CMAKE_BUILD_TYPE MATCHES "^Rel" AND CMAKE_GENERATOR STREQUAL "Ninja"
    AND NOT WF_SANITIZE AND NOT WF_COVERAGE)
  wf_sim(guards ${CMAKE_CURRENT_SOURCE_DIR}/guards.sh $<TARGET_FILE:sim>)
  wf_sim(mutants ${CMAKE_CURRENT_SOURCE_DIR}/mutants.sh
    --build ${PROJECT_BINARY_DIR} acknowledge-before-fsync dedup-forgets-early two-commanders
    overlap-passed-twice place-of-the-old-link a-stranger-counts role-believed fence-forgotten clock-far-ahead
    two-founders-lists)
  set_property(TEST sim.guards sim.mutants APPEND PROPERTY LABELS full)
endif()
