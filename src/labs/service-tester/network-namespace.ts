/**
 * Network isolation with Linux namespaces (`unshare`). An isolated process can reach only the servers that it
 * starts.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * A command prefix that runs a program in new namespaces. Every process that the program starts ends with it.
 */
export type IsolationCommand = readonly string[];

/**
 * The init process of the PID namespace. When it exits, the kernel kills all the others.
 *
 * PIDs continue from the host's, because a PID file from an earlier run could otherwise name a live process.
 * Unix sockets, such as PostgreSQL's and Docker's, are masked, because they're reachable without a network.
 */
const initScript = `set -ef
ip link set lo up
echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
echo "$1" >/proc/sys/kernel/ns_last_pid || true
IFS='
'
for socket in $2; do
  [ ! -S "$socket" ] || mount --bind /dev/null "$socket" || [ ! -S "$socket" ]
done
shift 2
set +e
"$@"
exit $?`;

/** @throws Error that says why isolation isn't available on this system, and what to do */
export function isolationCommand(): IsolationCommand {
  if (process.platform !== 'linux') throw isolationUnavailable('it requires Linux');
  const unshare = (...flags: string[]): IsolationCommand => [
    ...['unshare', ...flags, '--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'],
    ...['sh', '-c', initScript, 'sh', String(process.pid), socketFiles().join('\n')],
  ];
  const { uid, gid } = { uid: process.getuid!(), gid: process.getgid!() };
  const candidates = [
    unshare(),
    // An unprivileged user becomes root in a user namespace to set up the network, and is then mapped back.
    [
      ...unshare('--user', '--map-root-user'),
      ...['unshare', '--user', `--map-user=${uid}`, `--map-group=${gid}`],
    ],
  ];
  let reason = '';
  for (const candidate of candidates) {
    const [program, ...args] = [...candidate, 'true'];
    const { status, stderr, error } = spawnSync(program!, args, { encoding: 'utf8' });
    if (status === 0) return candidate;
    reason = error ? 'the program “unshare” is missing' : stderr.trim();
  }
  throw isolationUnavailable(reason);
}

function isolationUnavailable(reason: string): Error {
  const fix = fixes.find(([pattern]) => pattern.test(reason))?.[1] ?? '';
  return new Error(
    `Network isolation isn’t available: ${reason}.${fix}
Without it, Lockstep checks the service’s connections once a second, and can miss a short one. If your service and your config use only test servers and test credentials, continue with --unguarded.`,
  );
}

const fixes = [
  [/\bip: not found/, ' Install iproute2.'],
  [
    /permitted|denied/i,
    '\nOn Ubuntu, run “sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0”. Start a container with “docker run --privileged”.',
  ],
] as const;

/** The paths of the host's Unix sockets, except those for user name lookups. */
const socketFiles = (): string[] =>
  readFileSync('/proc/net/unix', 'utf8')
    .split('\n')
    .flatMap((line) => /\s(\/.*)$/.exec(line)?.[1] ?? [])
    .filter((path, index, all) => all.indexOf(path) === index && !/nscd|sss|userdb|authd/.test(path));
