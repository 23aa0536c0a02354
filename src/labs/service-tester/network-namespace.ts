/** On Linux, a program can get a network of its own, in which it finds only what it starts itself. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** What stands before a command, so that it runs behind the wall. All that the command has started ends with it. */
export type IsolationCommand = readonly string[];

/**
 * The first process behind the wall, with which all others there end.
 *
 * - The ids of processes go on from those outside: a file that an earlier run has left may name one.
 * - Programs such as PostgreSQL and Docker also listen on a file, which can be reached without a network.
 */
const guard = `set -ef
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

/** @throws Error that says why this system has no wall, and what to do */
export function isolationCommand(): IsolationCommand {
  if (process.platform !== 'linux') throw lackOf('only Linux can do that');
  const walled = (...rights: string[]): IsolationCommand => [
    ...['unshare', ...rights, '--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'],
    ...['sh', '-c', guard, 'sh', String(process.pid), socketFiles().join('\n')],
  ];
  const { uid, gid } = { uid: process.getuid!(), gid: process.getgid!() };
  const walls = [
    walled(),
    // Without the rights of root, one becomes root of the new network, and then oneself again.
    [
      ...walled('--user', '--map-root-user'),
      ...['unshare', '--user', `--map-user=${uid}`, `--map-group=${gid}`],
    ],
  ];
  let reason = '';
  for (const wall of walls) {
    const [program, ...words] = [...wall, 'true'];
    const { status, stderr, error } = spawnSync(program!, words, { encoding: 'utf8' });
    if (status === 0) return wall;
    reason = error ? 'the program “unshare” is missing' : stderr.trim();
  }
  throw lackOf(reason);
}

function lackOf(reason: string): Error {
  const remedy = remedies.find(([pattern]) => pattern.test(reason))?.[1] ?? '';
  return new Error(
    `Lockstep cannot close your service off from other servers here: ${reason}.${remedy}
Without that, it looks only once a second where the service is connected to, and does not see a short connection. If your service and your file know nothing but test servers and test keys, go on with --unguarded.`,
  );
}

const remedies = [
  [/\bip: not found/, ' Install iproute2.'],
  [
    /permitted|denied/i,
    '\nUbuntu allows it after “sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0”, and a container after “docker run --privileged”.',
  ],
] as const;

/** The files on which servers listen, without those that only know the names of users. */
const socketFiles = (): string[] =>
  readFileSync('/proc/net/unix', 'utf8')
    .split('\n')
    .flatMap((line) => /\s(\/.*)$/.exec(line)?.[1] ?? [])
    .filter((path, nth, all) => all.indexOf(path) === nth && !/nscd|sss|userdb|authd/.test(path));
