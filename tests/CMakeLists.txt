# gold links much faster than ld. With some code sizes, Debian 12's mold writes a binary that cannot be loaded, or hangs.
include(CheckLinkerFlag)
check_linker_flag(C -fuse-ld=gold WF_HAS_GOLD)
if(WF_HAS_GOLD)
  add_link_options(-fuse-ld=gold)
endif()

# Optimising the unit tests' own code, and in the release build linking debug information into the test programs,
# would take minutes. The code under test stays optimised. To debug a test, use the preset "debug".
if(CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo")
  set(quick_compile -O0 -g0 -U_FORTIFY_SOURCE)
  add_link_options("$<$<NOT:$<BOOL:$<TARGET_PROPERTY:WF_KEEP_DEBUG>>>:-Wl,--strip-debug>")
elseif(WF_SANITIZE)
  set(quick_compile -O0)
endif()

# Certificates made when a test runs, for all that speak TLS.
add_library(wf_testcert STATIC ${CMAKE_CURRENT_SOURCE_DIR}/net/tls/testcert.c)
target_include_directories(wf_testcert PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/net/tls)
target_link_libraries(wf_testcert PUBLIC wf_tls)
# A node that answers as a test tells it to, for the client's and the command line's tests.
add_library(wf_fake_node STATIC ${CMAKE_CURRENT_SOURCE_DIR}/client/fake_node.c)
target_include_directories(wf_fake_node PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/client)
target_link_libraries(wf_fake_node PUBLIC wf_rpc wf_testcert)
set(with_tls tls http probe rpc api client cli daemon)

add_library(wf_prepared_state STATIC unit/prepared_state.c)
target_include_directories(wf_prepared_state PUBLIC unit)
target_link_libraries(wf_prepared_state PUBLIC wf_query)

# Tests that only compute give way to those that wait for real processes.
set(yielding nice -n 5)

# These replace functions of the product or of libc, export symbols, or execute themselves. Each has its own
# program, such as test_state_twin.
set(own_program api.comments api.company api.problem_codes notify.sender probe.lookout replication.guard
  replication.guard_feed replication.node_memory
  site.draft state.image state.model state.paging_faults state.paging_front state.twin tls.listener)

include(unit/modules.cmake)

# The libraries that a module's tests need besides the module's own.
add_subdirectory(net/rpc/proto) # a service with every kind of call and field
set(needs_rpc wf_test_service)
set(needs_proto wf_test_service)
set(needs_state wf_prepared_state wf_rpc) # wf_rpc: these tests write their messages as JSON
list(APPEND needs_state wf_site wf_commonmark) # some of them render the status page
set(needs_wording wf_rpc)
set(needs_query wf_tests_state)
set(needs_degraded wf_tests_state)
set(needs_api wf_prepared_state wf_fake_exchange)
set(needs_terraform wf_terraform_plugin)
set(needs_client wf_fake_node)
set(needs_cli wf_fake_node)
foreach(module markdown api notify postmortem replies site) # these render Markdown without a parser process
  list(APPEND needs_${module} wf_commonmark)
endforeach()

get_property(folders GLOBAL PROPERTY WF_MODULES)
foreach(folder ${folders} chaos)
  get_filename_component(module ${folder} NAME)
  wf_tests(${folder} ${needs_${module}})
endforeach()

target_include_directories(test_query PRIVATE state) # for the rigs

# Replaces the comments of the embedded .proto files.
target_link_libraries(test_api_comments PRIVATE wf_terraform_plugin)
target_link_options(test_api_comments PRIVATE -Wl,--wrap=wf_schema_embedded)

# Skips the time for which a problem must last.
target_link_options(test_api_problem_codes PRIVATE -Wl,--wrap=uv_now)

# api.company has simulated clocks, callers, senders and receivers. It plays fixed seeds. Fresh ones gate nothing.
foreach(function wf_clock_unix_ms wf_clock_mono_ns uv_now wf_exchange_peer
    wf_sender_new wf_sender_turn wf_sender_beat wf_sender_idle wf_sender_close wf_sender_use_gate
    wf_courier_new wf_courier_send wf_courier_close wf_trip_call_off wf_log wf_state_apply uv_sleep)
  target_link_options(test_api_company PRIVATE -Wl,--wrap=${function})
endforeach()
target_link_libraries(test_api_company PRIVATE wf_daemon) # for status pages, and a removed server's last pages
# The longest unit test yields to the real-process tests beside it, so its limit must not depend on their load.
set_tests_properties(api.company PROPERTIES TIMEOUT 2700)
# Shrunk stories that once failed.
file(GLOB stories CONFIGURE_DEPENDS api/company/stories/*.txt)
foreach(story ${stories})
  get_filename_component(name ${story} NAME_WE)
  add_test(NAME api.company_${name} COMMAND $<TARGET_FILE:test_api_company> --story ${story})
  set_tests_properties(api.company_${name} PROPERTIES LABELS unit)
endforeach()
foreach(kind causes incidents requests shifts)
  file(GLOB stories CONFIGURE_DEPENDS api/company/${kind}/stories/*.txt)
  foreach(story ${stories})
    get_filename_component(name ${story} NAME_WE)
    add_test(NAME api.company_${name} COMMAND $<TARGET_FILE:test_api_company> --stories ${kind} --story ${story})
    set_tests_properties(api.company_${name} PROPERTIES LABELS unit)
  endforeach()
endforeach()

# The pager's behaviours stand side by side, also those that need the senders or the front.
target_link_libraries(test_state_paging_faults PRIVATE wf_notify)
set_property(TARGET test_state_paging_front PROPERTY LINK_LIBRARIES wf_tests_api)

# state.model runs a few sequences against the reference model of paging.
foreach(seed 1001 6001) # 10,000 more, in halves that can run side by side
  add_test(NAME state.model_from_${seed} COMMAND ${yielding} $<TARGET_FILE:test_state_model> --seed ${seed} --count 5000)
  set_tests_properties(state.model_from_${seed} PROPERTIES LABELS full TIMEOUT 1800 COST 200)
endforeach()

# All of the front on real HTTP sessions, with random clients.
add_executable(front_storm front/storm.c api/world.c net/rpc/generate.c)
target_include_directories(front_storm PRIVATE api net/rpc)
target_link_libraries(front_storm PRIVATE wf_prepared_state wf_api)
target_link_options(front_storm PRIVATE
  -Wl,--wrap=malloc -Wl,--wrap=calloc -Wl,--wrap=realloc
  -Wl,--wrap=wf_state_query -Wl,--wrap=wf_state_certificate -Wl,--wrap=wf_state_token
  -Wl,--wrap=wf_state_reader_open -Wl,--wrap=uv_now -Wl,--wrap=wf_clock_mono_ns -Wl,--wrap=wf_disk_rest)
add_test(NAME api.storm COMMAND ${yielding} $<TARGET_FILE:front_storm> --seeds 10)
add_test(NAME api.storm_starved COMMAND ${yielding} $<TARGET_FILE:front_storm> --seeds 10 --starve 200)
add_test(NAME api.storm_starved_often COMMAND ${yielding} $<TARGET_FILE:front_storm> --seed 71 --seeds 10 --starve 40)
set_tests_properties(api.storm api.storm_starved api.storm_starved_often PROPERTIES LABELS "unit;threads" TIMEOUT 300)

set_property(SOURCE api/services/test_rights.c APPEND PROPERTY
  COMPILE_DEFINITIONS WF_RIGHTS="${PROJECT_SOURCE_DIR}/docs/spec/rights.md")
target_compile_definitions(test_chaos PRIVATE
  WF_HISTORIES="${CMAKE_CURRENT_SOURCE_DIR}/chaos/histories")
target_compile_definitions(test_state_image PRIVATE
  WF_IMAGE_SEED="${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/image/small")

foreach(part 1 2) # probe.lookout is part 0
  add_test(NAME probe.lookout_${part} COMMAND ${yielding} $<TARGET_FILE:test_probe_lookout> ${part})
  set_tests_properties(probe.lookout_${part} PROPERTIES LABELS "unit;threads;full" TIMEOUT 900 COST 30)
endforeach()
target_link_options(test_probe_lookout PRIVATE -Wl,--wrap=wf_board_time)
target_compile_definitions(test_probe PRIVATE
  WF_TARGETS="${CMAKE_CURRENT_SOURCE_DIR}/inbound/probe/targets.py")
target_link_options(test_probe_lookout PRIVATE
  -Wl,--wrap=wf_check_start,--wrap=wf_check_cancel,--wrap=wf_checker_lookups,--wrap=wf_port_ask
  -Wl,--wrap=wf_state_probe,--wrap=wf_state_probe_names,--wrap=wf_state_probe_overview
  -Wl,--wrap=wf_state_vital_alerts,--wrap=wf_state_vitals)

# Memory that runs out: what our objects allocate can be refused.
target_link_options(test_replication_node_memory PRIVATE
  -Wl,--wrap=malloc -Wl,--wrap=calloc -Wl,--wrap=realloc)
target_link_options(test_replication_guard PRIVATE -Wl,--wrap=malloc)
target_link_options(test_replication_guard_feed PRIVATE -Wl,--wrap=malloc)
target_link_options(test_site_draft PRIVATE -Wl,--wrap=wf_word_is)

# Completion in the shells it is for.
add_test(NAME cli.completion COMMAND /usr/bin/python3
  ${CMAKE_CURRENT_SOURCE_DIR}/cli/completion.py $<TARGET_FILE:watchfire>)
set_tests_properties(cli.completion PROPERTIES LABELS unit TIMEOUT 120
  ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1")

# What making a record durable costs: tests/bench/log_append.c, built and not run here.
add_executable(log_append bench/log_append.c)
target_link_libraries(log_append PRIVATE wf_replication)

# What applying a command costs: tests/bench/apply.c and alerts.c, built and not run here.
add_executable(bench_apply bench/apply.c)
target_link_libraries(bench_apply PRIVATE wf_query)
add_executable(bench_alerts bench/alerts.c)
target_link_libraries(bench_alerts PRIVATE wf_query wf_rpc)

# Applies a recorded log again, for tests/bench/instructions.py.
add_executable(bench_replay bench/replay.c)
target_link_libraries(bench_replay PRIVATE wf_query wf_replication)

# A year's on-call hours: tests/bench/hours.c, built and not run here.
add_executable(bench_hours bench/hours.c)
target_link_libraries(bench_hours PRIVATE wf_api PkgConfig::GLIB)

# A node's disk use after a year of alerts, for tests/bench/year.sh.
add_executable(bench_year bench/year/main.c bench/year/backups.c bench/year/load.c bench/year/node.c)
target_link_libraries(bench_year PRIVATE wf_daemon wf_testcert)

# Adds alerts and incidents to a stopped server, for tests/bench/features.py.
add_executable(bench_history bench/year/history.c bench/year/backups.c bench/year/load.c bench/year/node.c)
target_link_libraries(bench_history PRIVATE wf_daemon wf_testcert)

# Load with another request each time, for tests/bench/commits.sh.
add_executable(bench_questions bench/questions.c)
target_link_libraries(bench_questions PRIVATE wf_http)

# What TLS and HTTP cost by themselves (tests/bench/http.sh), and the server that real clients meet.
add_executable(http_echo bench/http_echo.c)
target_link_libraries(http_echo PRIVATE wf_http wf_testcert)
# Hundreds of handshakes must fit into the product's real dial timeout.
set_tests_properties(tls.conn PROPERTIES RUN_SERIAL ON)

add_test(NAME http.clients
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/net/http/clients.sh $<TARGET_FILE:http_echo>)
set_tests_properties(http.clients PROPERTIES LABELS unit TIMEOUT 120)

add_test(NAME chaos.check_program
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/chaos/check_program.sh $<TARGET_FILE:history-check>)
set_tests_properties(chaos.check_program PROPERTIES LABELS unit TIMEOUT 120)
foreach(name report compare mixture unmounted)
  add_test(NAME chaos.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/chaos/${name}.py)
  set_tests_properties(chaos.${name} PROPERTIES LABELS unit TIMEOUT 60
    ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1")
endforeach()

add_test(NAME lint.layers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/layers.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.shape COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/shape.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.tags COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/tags.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.raft COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/raft.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.mutants COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/mutants.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.format COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/format.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.reasons COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/reasons.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint.pool COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/harness/test_pool.py ${CMAKE_BINARY_DIR})
add_executable(doc_pages lint/pages.c)
target_link_libraries(doc_pages PRIVATE wf_daemon wf_terraform)
add_executable(cli_texts lint/cli_texts.c)
target_link_libraries(cli_texts PRIVATE wf_cli)
add_executable(chart_schema lint/chart_schema.c)
target_link_libraries(chart_schema PRIVATE wf_daemon)
add_dependencies(doc_pages cli_texts chart_schema)
add_test(NAME lint.pages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/pages.sh $<TARGET_FILE:doc_pages>)
set_tests_properties(
  lint.layers lint.shape lint.tags lint.raft lint.mutants lint.format lint.reasons lint.pool
  PROPERTIES LABELS lint)
set_tests_properties(lint.pages PROPERTIES LABELS docs) # needs the build, so tests/run.sh runs it
add_test(NAME lint.new_files COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/new_files.py)
add_test(NAME lint.linters COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/test_new_files.py)
add_test(NAME lint.links COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/links.py)
add_test(NAME lint.runbooks COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/runbooks.py)
add_test(NAME lint.marks COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/marks.py)
add_test(NAME lint.person_state COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/person_state.py)
add_test(NAME lint.spec COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/spec.py)
add_test(NAME lint.rights COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/rights.py)
add_test(NAME lint.words COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/words.py)
add_test(NAME lint.versions COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/versions.py)
add_test(NAME lint.workflows COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/workflows.sh)
set_tests_properties(lint.new_files lint.linters lint.links lint.marks lint.runbooks lint.spec lint.versions
  lint.rights lint.words lint.workflows PROPERTIES LABELS lint
  ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
set_tests_properties(lint.format lint.new_files lint.workflows PROPERTIES SKIP_RETURN_CODE 77)

# Without a warm cache this test takes the longest. It starts first, and the others run beside it.
set_tests_properties(lint.new_files PROPERTIES COST 1000 TIMEOUT 3600)

add_test(NAME harness.sanitized COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/harness/test_sanitized.py)
set_tests_properties(harness.sanitized PROPERTIES LABELS full TIMEOUT 300 ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1")

# Exhaustive tests that take a large part of a minute each. Only tests/run.sh --full runs them.
set_property(TEST chaos.check_damage replication.node_memory state.sums cli.completion APPEND PROPERTY LABELS full)

# Cases that fill a limit or try every input, and take longer than the rest of their test.
wf_slow_case(api turns nobody_fills_the_memory)
wf_slow_case(api zones turns_follow_the_clocks_of_the_world)
wf_slow_case(holidays file a_file_causes_only_so_much_work)
wf_slow_case(state allowance a_viewer_fills_no_disk_with_tokens)
wf_slow_case(state capacity a_cluster_holds_10000_users)
wf_slow_case(state decoys the_next_firing_pages_whatever_he_has_done)
wf_slow_case(state schedule there_are_only_so_many_overrides)

# These run several random sequences in --full, and the first of them every time.
set_property(TEST api.agreement api.preview_property state.twin APPEND PROPERTY LABELS full)
add_test(NAME api.agreement_short COMMAND ${yielding} $<TARGET_FILE:test_api> agreement 1 1)
add_test(NAME api.preview_property_short COMMAND ${yielding} $<TARGET_FILE:test_api> preview_property 1 1)
add_test(NAME state.twin_short COMMAND ${yielding} $<TARGET_FILE:test_state_twin> short)
set_tests_properties(api.agreement_short api.preview_property_short state.twin_short PROPERTIES LABELS unit TIMEOUT 900)

# The longest unit tests start first, so that no core idles at the end of a run.
set_property(TEST api.agreement api.problem_codes cli.run probe.lookout replication.node_real state.allowance_slow state.cost
  state.decoys_slow state.image state.twin PROPERTY COST 20)

include(journeys.cmake)

# Folders with tests of another kind bring their own CMakeLists.txt. The label "real" marks those with
# real processes.
foreach(folder sim fuzz system real_tools deps interop examples crash hostile web compat baseline daemon/convert)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

# The tests' flags differ from the product's, so they have their own precompiled headers.
wf_precompile(state_tests HEADERS ${state_headers} TARGETS wf_tests_state test_state test_query)
wf_precompile(server_tests HEADERS ${server_headers} TARGETS test_notify test_api wf_tests_api test_daemon test_degraded)
wf_precompile(cli_tests HEADERS glib.h cli/core/cli.h TARGETS test_cli)
wf_precompile(sim HEADERS state/state.h TARGETS sim)

# What the scripts with WF_BUILD in their environment may run.
add_custom_target(programs)
add_dependencies(programs watchfired watchfire completion terraform-provider-watchfire libwatchfire libwatchfire_static
  wan history-check state_driver interfaces)
