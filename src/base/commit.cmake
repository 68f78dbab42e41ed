# Writes the commit that is being built into a header, and leaves an unchanged header alone:
#
#   cmake -DSOURCE=checkout -DOUT=commit.h -P commit.cmake
set(commit "$Format:%h$") # `git archive` fills this in
if(EXISTS ${SOURCE}/.git)
  execute_process(COMMAND git -C ${SOURCE} describe --always --abbrev=8 --dirty --exclude=*
    OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT commit MATCHES "^[0-9a-f]+(-dirty)?$")
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT "#define WF_COMMIT \"${commit}\"\n")
