# Hundreds of programs are linked here, which gold does much faster. With some code sizes, Debian 12's mold
# writes a binary that cannot be loaded, or hangs.
include(CheckLinkerFlag)
check_linker_flag(C -fuse-ld=gold WF_HAS_GOLD)
if(WF_HAS_GOLD)
  add_link_options(-fuse-ld=gold)
endif()

# Optimising the unit tests' own code, and in the release build linking debug information into each of them, would
# take minutes. The code under test stays optimised. To debug a test, use the preset "debug".
if(CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo")
  set(quick_compile -O0 -g0 -U_FORTIFY_SOURCE)
  set(quick_link -Wl,--strip-debug)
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

# wf_tests(FOLDER): every test_*.c of tests/FOLDER is a ctest "FOLDER.<name>", linked to wf_FOLDER
# and to the other C files of its folder. The target tests_FOLDER builds them. The label "threads", and the target
# tests_threads, are for TSan: proto, state and the checkers start no thread, only some of their tests do. TSan
# knows no process that is forked beside threads and starts its own, as a program at a terminal is.
add_custom_target(tests_threads)
function(wf_tests path)
  get_filename_component(folder ${path} NAME)
  add_custom_target(tests_${folder})
  set(dir ${CMAKE_CURRENT_SOURCE_DIR}/${path})
  file(GLOB_RECURSE all CONFIGURE_DEPENDS ${dir}/*.c)
  list(FILTER all EXCLUDE REGEX "/tests/net/rpc/proto/") # has a CMakeLists.txt of its own
  wf_exclude_inner_modules(all ${path})
  set(shared ${all})
  list(FILTER shared EXCLUDE REGEX "/(test_[^/]*|testcert|fake_node)\\.c$")
  list(FILTER all INCLUDE REGEX "/test_[^/]*\\.c$")
  set(links ${ARGN} wf_${folder} PkgConfig::CMOCKA)
  if(folder IN_LIST with_tls)
    list(APPEND links wf_testcert)
  endif()
  if(shared)
    add_library(wf_tests_${folder} STATIC ${shared})
    target_include_directories(wf_tests_${folder} PRIVATE ${dir} ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(wf_tests_${folder} PUBLIC ${links})
    target_compile_options(wf_tests_${folder} PRIVATE ${quick_compile})
    list(PREPEND links wf_tests_${folder})
  endif()
  foreach(source ${all})
    get_filename_component(name ${source} NAME_WE)
    string(REGEX REPLACE "^test_" "" short ${name})
    set(target test_${folder}_${short})
    add_executable(${target} ${source})
    add_dependencies(tests_${folder} ${target})
    target_include_directories(${target} PRIVATE ${dir} ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${target} PRIVATE ${links})
    target_compile_options(${target} PRIVATE ${quick_compile})
    target_link_options(${target} PRIVATE ${quick_link})
    add_test(NAME ${folder}.${short} COMMAND ${target})
    set(labels unit)
    file(STRINGS ${source} starts_threads REGEX "pthread_create|wf_task_start" LIMIT_COUNT 1)
    file(STRINGS ${source} forks REGEX "run_at_terminal" LIMIT_COUNT 1)
    if(NOT forks AND (starts_threads OR NOT folder MATCHES "^(base|proto|pager|wording|markdown|vfs|state|intake|replies|login|holidays|postmortem|site|code|terraform|chaos)$"))
      list(APPEND labels threads)
      add_dependencies(tests_threads ${target})
    endif()
    set_tests_properties(${folder}.${short} PROPERTIES LABELS "${labels}" TIMEOUT 900)
  endforeach()
endfunction()

get_property(modules GLOBAL PROPERTY WF_MODULES)
foreach(path ${modules} chaos)
  get_filename_component(folder ${path} NAME)
  if(folder STREQUAL "rpc") # a service of every kind of call
    add_subdirectory(net/rpc/proto)
    wf_tests(${path} wf_test_service)
  elseif(folder STREQUAL "state" OR folder STREQUAL "wording") # these tests write their messages as JSON
    wf_tests(${path} wf_rpc)
  elseif(folder STREQUAL "gasp")
    wf_tests(${path} wf_tests_state)
  elseif(folder STREQUAL "api")
    wf_tests(${path} wf_fake_exchange)
  elseif(folder STREQUAL "terraform")
    wf_tests(${path} wf_terraform_plugin)
  elseif(folder STREQUAL "client" OR folder STREQUAL "cli")
    wf_tests(${path} wf_fake_node)
  else()
    wf_tests(${path})
  endif()
endforeach()

target_link_libraries(test_proto_pack PRIVATE wf_test_service) # has fields of every type

# Replaces the comments of the embedded .proto files.
target_link_libraries(test_api_comments PRIVATE wf_terraform_plugin)
target_link_options(test_api_comments PRIVATE -Wl,--wrap=wf_schema_embedded)

# Skips the time for which a problem must last.
target_link_options(test_api_problem_codes PRIVATE -Wl,--wrap=uv_now)

# These check formatted text, and render it without a parser process.
foreach(test markdown_markdown api_updates notify_email postmortem_document replies_link_page site_render)
  target_link_libraries(test_${test} PRIVATE wf_commonmark)
endforeach()

# The pager's behaviours stand side by side, also those that need the senders or the front.
target_link_libraries(test_state_paging_faults PRIVATE wf_notify)
set_property(TARGET test_state_paging_front PROPERTY LINK_LIBRARIES wf_tests_api)

# state.model runs a few sequences against the reference model of paging.
foreach(seed 1001 6001) # 10,000 more, in halves that can run side by side
  add_test(NAME state.model_from_${seed} COMMAND test_state_model --seed ${seed} --count 5000)
  set_tests_properties(state.model_from_${seed} PROPERTIES LABELS full TIMEOUT 1800 COST 200)
endforeach()

# All of the front on real HTTP sessions, with random clients.
add_executable(front_storm front/storm.c api/world.c net/rpc/generate.c)
target_include_directories(front_storm PRIVATE api net/rpc)
target_link_libraries(front_storm PRIVATE wf_api)
target_link_options(front_storm PRIVATE
  -Wl,--wrap=malloc -Wl,--wrap=calloc -Wl,--wrap=realloc
  -Wl,--wrap=wf_state_query -Wl,--wrap=wf_state_certificate -Wl,--wrap=wf_state_token
  -Wl,--wrap=wf_state_reader_open -Wl,--wrap=uv_now -Wl,--wrap=wf_clock_mono_ns)
add_test(NAME api.storm COMMAND front_storm --seeds 10)
add_test(NAME api.storm_starved COMMAND front_storm --seeds 10 --starve 200)
set_tests_properties(api.storm api.storm_starved PROPERTIES LABELS "unit;threads" TIMEOUT 300)
add_dependencies(tests_threads front_storm)

target_compile_definitions(test_chaos_check_histories PRIVATE
  WF_HISTORIES="${CMAKE_CURRENT_SOURCE_DIR}/chaos/histories")
target_compile_definitions(test_state_image PRIVATE
  WF_IMAGE_SEED="${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/image/small")

foreach(part 1 2) # probe.lookout is part 0
  add_test(NAME probe.lookout_${part} COMMAND test_probe_lookout ${part})
  set_tests_properties(probe.lookout_${part} PROPERTIES LABELS "unit;threads" TIMEOUT 900 COST 30)
endforeach()
target_link_options(test_probe_lookout PRIVATE -Wl,--wrap=wf_board_time)
target_compile_definitions(test_probe_check PRIVATE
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
target_link_libraries(bench_apply PRIVATE wf_state)
add_executable(bench_alerts bench/alerts.c)
target_link_libraries(bench_alerts PRIVATE wf_state wf_rpc)

# A year's on-call hours: tests/bench/hours.c, built and not run here.
add_executable(bench_hours bench/hours.c)
target_link_libraries(bench_hours PRIVATE wf_api PkgConfig::GLIB)

# A node's disk use after a year of alerts, for tests/bench/year.sh.
add_executable(bench_year bench/year/main.c bench/year/load.c bench/year/node.c)
target_link_libraries(bench_year PRIVATE wf_daemon wf_testcert)

# Load with another request each time, for tests/bench/commits.sh.
add_executable(bench_questions bench/questions.c)
target_link_libraries(bench_questions PRIVATE wf_http)

# What TLS and HTTP cost by themselves (tests/bench/http.sh), and the server that real clients meet.
add_executable(http_echo bench/http_echo.c)
target_link_libraries(http_echo PRIVATE wf_http wf_testcert)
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
add_test(NAME lint.retry COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/retry.sh ${PROJECT_SOURCE_DIR})
add_executable(doc_pages lint/pages.c)
target_link_libraries(doc_pages PRIVATE wf_daemon wf_terraform)
add_executable(cli_texts lint/cli_texts.c)
target_link_libraries(cli_texts PRIVATE wf_cli)
add_dependencies(doc_pages cli_texts)
add_test(NAME lint.pages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/pages.sh $<TARGET_FILE:doc_pages>)
set_tests_properties(
  lint.layers lint.shape lint.tags lint.raft lint.mutants lint.format lint.reasons lint.retry
  PROPERTIES LABELS lint)
set_tests_properties(lint.pages PROPERTIES LABELS docs) # needs the build, so tests/run.sh runs it
add_test(NAME lint.new_files COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/new_files.py)
add_test(NAME lint.linters COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/test_new_files.py)
add_test(NAME lint.links COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/links.py)
add_test(NAME lint.runbooks COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/runbooks.py)
add_test(NAME lint.versions COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/versions.py)
add_test(NAME lint.workflows COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint/workflows.sh)
set_tests_properties(lint.new_files lint.linters lint.links lint.runbooks lint.versions lint.workflows
  PROPERTIES LABELS lint
  ENVIRONMENT "WF_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
set_tests_properties(lint.format lint.new_files lint.workflows PROPERTIES SKIP_RETURN_CODE 77)

# Without a warm cache this test takes the longest. It starts first, and the others run beside it.
set_tests_properties(lint.new_files PROPERTIES COST 1000)

add_test(NAME harness.sanitized COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/harness/test_sanitized.py)
set_tests_properties(harness.sanitized PROPERTIES LABELS full TIMEOUT 300 ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1")

# Exhaustive tests that take a large part of a minute each. Only tests/run.sh --full runs them.
set_property(TEST chaos.check_damage replication.node_memory state.sums cli.completion APPEND PROPERTY LABELS full)

# Folders with tests of another kind bring their own CMakeLists.txt. The label "real" marks those with
# real processes: tests/run.sh gives them a second try, and names each that needed it.
foreach(folder sim fuzz system interop examples crash hostile web compat baseline daemon/convert)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
