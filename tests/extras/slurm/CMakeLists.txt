# A real Slurm: tools/test --slurm installs it and runs this.
add_dependencies(tests_slurm flatline)
flatline_add_test(sweep slurm ${python} ${CMAKE_CURRENT_SOURCE_DIR}/slurm_test.py $<TARGET_FILE:flatline>)
set_tests_properties(slurm.sweep PROPERTIES TIMEOUT 900 RUN_SERIAL ON)
