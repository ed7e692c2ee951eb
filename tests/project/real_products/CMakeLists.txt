# The real products judge the lines to paste, under the label "products": tools/test --products installs them.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
foreach(product IN ITEMS bfd corosync corosync-limits erlang etcd galera haproxy keepalived nats patroni rabbitmq
                         redis-cluster redis-sentinel serf tcp-keepalive zookeeper zookeeper-servers)
  add_test(NAME products.${product}
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/products_test.py $<TARGET_FILE:flatline>
                   ${product})
  set_tests_properties(products.${product} PROPERTIES LABELS products SKIP_RETURN_CODE 77 TIMEOUT 600 RUN_SERIAL ON)
endforeach()
