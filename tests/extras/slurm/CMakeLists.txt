# A real Slurm, under the label "slurm": tools/test --slurm installs it and runs this.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
add_test(NAME slurm.sweep
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/slurm_test.py $<TARGET_FILE:flatline>)
set_tests_properties(slurm.sweep PROPERTIES LABELS slurm SKIP_RETURN_CODE 77 TIMEOUT 900 RUN_SERIAL ON)
