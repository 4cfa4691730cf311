# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the benchmarks require the lab, which is POSIX only
    return()
endif()

# Results are meaningful only in a Release build; other builds leave the programs out of `all`.
if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
    set_directory_properties(PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

add_executable(bench_history history.cpp)
target_include_directories(bench_history PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_history PRIVATE binome_core)

add_executable(bench_incidents incidents.cpp)
target_include_directories(bench_incidents PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_incidents PRIVATE binome_core)

add_executable(bench_replay replay.cpp)
target_include_directories(bench_replay PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_replay PRIVATE binome_core)

add_executable(bench_recordings recordings.cpp)
target_include_directories(bench_recordings PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_recordings PRIVATE binome_core)

add_executable(bench_ipmi_latency ipmi_latency.cpp ../bmc/ipmisim.cpp)
target_include_directories(bench_ipmi_latency PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_ipmi_latency PRIVATE binome_core Qt6::Test)

add_executable(bench_redfish_latency redfish_latency.cpp)
target_include_directories(bench_redfish_latency PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_redfish_latency PRIVATE binome_core)
add_dependencies(bench_redfish_latency binome-lab)

add_executable(bench_collect collect.cpp)
target_include_directories(bench_collect PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_collect PRIVATE binome_core Qt6::Test)
add_dependencies(bench_collect binome-lab)

add_executable(bench_change change.cpp)
target_include_directories(bench_change PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_change PRIVATE binome_core)

add_executable(bench_actions actions.cpp)
target_include_directories(bench_actions PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_actions PRIVATE binome_core Qt6::Test)
add_dependencies(bench_actions binome-lab)

add_executable(bench_forecast forecast.cpp)
target_include_directories(bench_forecast PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_forecast PRIVATE binome_core Qt6::Test)
add_dependencies(bench_forecast binome-lab)

add_executable(bench_ssh_latency ssh_latency.cpp ../fake/opensshserver.cpp)
target_include_directories(bench_ssh_latency PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(bench_ssh_latency PRIVATE binome_core)

if(BUILD_GUI)
    add_executable(bench_window window.cpp ../gui/samplecluster.cpp)
    target_include_directories(bench_window PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(bench_window PRIVATE binome_gui binome_translations Qt6::Test)
    add_dependencies(bench_window binome binome-lab)

    add_executable(bench_blocks blocks.cpp largeclusters.cpp)
    target_include_directories(bench_blocks PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(bench_blocks PRIVATE binome_gui binome_translations Qt6::Test)

    add_executable(bench_frames frames.cpp ../gui/samplecluster.cpp)
    target_include_directories(bench_frames PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(bench_frames PRIVATE binome_gui binome_translations Qt6::Test)

    add_executable(bench_overview overview.cpp)
    target_include_directories(bench_overview PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(bench_overview PRIVATE binome_gui binome_ctl binome_translations Qt6::Test)

    add_executable(bench_confediting confediting.cpp ../gui/samplecluster.cpp)
    target_include_directories(bench_confediting PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(bench_confediting PRIVATE binome_gui binome_translations Qt6::Test)

    add_executable(bench_curves curves.cpp ../gui/samplecluster.cpp)
    target_include_directories(bench_curves PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(bench_curves PRIVATE binome_gui binome_translations Qt6::Test)
endif()

find_package(benchmark)
if(benchmark_FOUND)
    file(GLOB bench_sources CONFIGURE_DEPENDS bench_*.cpp)
    add_executable(binome_bench ${bench_sources})
    target_include_directories(binome_bench PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(binome_bench PRIVATE binome_ctl testplace benchmark::benchmark_main)
endif()
