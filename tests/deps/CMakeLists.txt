# deploy/deps.sh, deploy/container and tests/needs.ini. These tests install nothing, and use only loopback.
set(python /usr/bin/python3 -B)
add_test(NAME deps.debian12 COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_debian12.py)
add_test(NAME deps.container COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_container.py)
add_test(NAME deps.toolchain COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_toolchain.py)
set_tests_properties(deps.debian12 deps.container PROPERTIES TIMEOUT 300)

add_test(NAME lint.install COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_install.py)
add_test(NAME lint.needs COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/check_needs.py ${CMAKE_BINARY_DIR})
add_test(NAME lint.needs_check COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_needs.py)
set_tests_properties(lint.install lint.needs lint.needs_check PROPERTIES LABELS lint)
