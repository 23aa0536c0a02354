import { metricRuns as recordings } from '#course/metrics';

/** The times to print, in seconds. */
const seconds = [35, 45, 50, 55, 60];

const [first, , , second, third] = recordings;
for (const [index, run] of [first!, second!, third!].entries()) {
  const servers = ['n1 (leader)', 'n2', 'n3'].map((name) => name.padEnd(20));
  console.log(`Run ${index + 1}    latency   ${servers.join('')}`);
  for (const at of seconds) {
    const { maxLatencyMs, members } = run.samples[at - 1]!;
    const row = members.map(({ fsyncMs, replicationLag, diskUsedPercent }) =>
      `${fsyncMs || '–'} ms, ${replicationLag}, ${diskUsedPercent}%`.padEnd(20),
    );
    console.log(
      `${at} s     ${`${maxLatencyMs} ms`.padEnd(10)}${row.join('')}`,
    );
  }
}
