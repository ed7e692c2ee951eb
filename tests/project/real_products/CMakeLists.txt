# The real products judge the lines to paste: tools/test --real-products installs them.
add_dependencies(tests_real_products flatline)
foreach(product IN ITEMS bfd corosync corosync-limits erlang etcd galera haproxy keepalived nats patroni rabbitmq
                         redis-cluster redis-sentinel serf tcp-keepalive zookeeper zookeeper-servers)
  flatline_add_test(${product} real-products ${python} ${CMAKE_CURRENT_SOURCE_DIR}/products_test.py $<TARGET_FILE:flatline>
                    ${product})
  set_tests_properties(real_products.${product} PROPERTIES TIMEOUT 600 RUN_SERIAL ON)
endforeach()
