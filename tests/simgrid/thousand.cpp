// 1,000 live migrations of busy VMs on 64 hosts in SimGrid: the work of `migrate_thousand` in tests/src/bench/moves.rs.
// The argument is the number of VMs. Prints the processor's milliseconds and the simulated seconds of the migrations.

#include <simgrid/plugins/live_migration.h>
#include <simgrid/s4u.hpp>
#include <simgrid/vm.h>

#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string>
#include <vector>

namespace sg4 = simgrid::s4u;

constexpr int HOSTS = 64;
constexpr int MOVED = 640; // any further VMs run, but do not move
constexpr int MOVES = 1000;
constexpr double START = 1; // in simulated seconds; the guests start before it, and their start is not timed

int main(int argc, char** argv)
{
  sg4::Engine engine(&argc, argv);
  const int vms_in_all = argc > 1 ? std::atoi(argv[1]) : MOVED;
  sg_vm_live_migration_plugin_init();
  sg4::Engine::set_config("network/model:CM02");

  // Every host has a port of 10 Gbit/s outwards and one inwards, and a core for each of its VMs.
  auto* zone = sg4::create_full_zone("racks");
  std::vector<sg4::Host*> hosts;
  std::vector<sg4::Link*> out, in;
  for (int n = 0; n < HOSTS; n++) {
    const auto name = std::to_string(n);
    hosts.push_back(zone->create_host("host" + name, 1e9)->set_core_count(128)->seal());
    out.push_back(zone->create_link("out" + name, 1.25e9)->set_latency(0)->seal());
    in.push_back(zone->create_link("in" + name, 1.25e9)->set_latency(0)->seal());
  }
  for (int a = 0; a < HOSTS; a++)
    for (int b = 0; b < HOSTS; b++)
      if (a != b)
        zone->add_route(hosts[a]->get_netpoint(), hosts[b]->get_netpoint(), nullptr, nullptr,
                        {sg4::LinkInRoute(out[a]), sg4::LinkInRoute(in[b])}, false);
  zone->seal();

  std::vector<sg_vm_t> vms;
  for (int n = 0; n < vms_in_all; n++) {
    // 1 GiB, of which 90 % are written, at 10 % of the speed of migration: 1,192 MiB/s is 10 Gbit/s.
    auto* vm = sg_vm_create_migratable(hosts[n % HOSTS], ("VM" + std::to_string(n)).c_str(), 1, 1024, 1192, 10);
    sg_vm_start(vm);
    sg4::Actor::create("guest", vm, [] { sg4::this_actor::execute(1e15); })->daemonize();
    vms.push_back(vm);
  }

  // Each host has two movers. All migrations take equally long, so they run in waves of 128.
  std::clock_t begun = 0; // of the processor, as in our own benchmarks
  int ended = 0;
  for (int mover = 0; mover < 2 * HOSTS; mover++)
    sg4::Actor::create("mover", hosts[mover % HOSTS], [&, mover] {
      sg4::this_actor::sleep_until(START);
      if (begun == 0)
        begun = std::clock();
      for (int number = mover; number < MOVES; number += 2 * HOSTS) {
        sg_vm_migrate(vms[number % MOVED], hosts[(mover + number / MOVED + 1) % HOSTS]);
        if (++ended < MOVES)
          continue;
        // The end of the guests is not timed either.
        const double took = 1e3 * static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
        std::printf("%.1f %.3f\n", took, sg4::Engine::get_clock() - START);
        std::fflush(stdout);
        _Exit(0);
      }
    });
  engine.run();
  std::fprintf(stderr, "%d migrations ended, not %d\n", ended, MOVES);
  return 1;
}
