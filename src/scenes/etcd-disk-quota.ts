import { defineScene, type SceneEvent } from './scene.ts';

const yesOrNo = ['No', 'Yes'] as const;
/** In megabytes. */
const large = 18;

/** An etcd member is back under its quota, and still rejects writes. */
export const etcdDiskQuota = defineScene({
  description:
    'A client has written 1 MB to the key “lamp” 18 times. The etcd member n1 keeps every revision in its database file, which is now over its quota, so it rejects writes.',
  goal: 'Select steps that shrink n1’s database file, and watch the next write.',
  handles: {
    deletes: { label: 'Delete “lamp”', start: 0, options: yesOrNo },
    compacts: { label: 'Compact (discard old revisions)', start: 0, options: yesOrNo },
    defragments: { label: 'Defragment (rewrite the file)', start: 0, options: yesOrNo },
  },
  play({ deletes, compacts, defragments }) {
    const versions = compacts ? (deletes ? 0 : 1) : large;
    const file = defragments ? versions : large;
    const hasRoom = file < large;
    const done = [deletes && 'delete', compacts && 'compact', defragments && 'defragment'];
    const steps = [...done.filter((step) => step !== 0), 'write “x”'];
    return {
      time: [0, 50],
      actors: [
        { name: 'you' },
        { name: 'n1', result: `${file} MB`, unit: 'file size', is: hasRoom ? 'good' : 'wrong' },
      ],
      arrows: steps.map((step, index) => ({
        from: 'you',
        to: 'n1',
        at: [5 + index * 11, 8 + index * 11] as const,
        text: String(step),
        hue: step === 'write “x”' ? 4 : 1,
      })),
      marks: steps.map((step, index): SceneEvent => {
        const isWrite = step === 'write “x”';
        return {
          on: 'n1',
          at: 8 + index * 11,
          text: isWrite ? 'rejected' : 'OK',
          is: isWrite ? 'wrong' : 'good',
        };
      }),
      isReached: hasRoom,
      headline: hasRoom
        ? 'The file is small, and n1 still rejects the write.'
        : 'The file is as large as before.',
      sentence: hasRoom
        ? `The file has shrunk from ${large} MB to ${file} MB, yet a one-byte write fails.`
        : compacts
          ? 'Compaction frees pages inside the file, but doesn’t shrink it.'
          : deletes
            ? 'etcd keeps old revisions, and a deletion only adds another.'
            : 'It still holds all 18 revisions, so n1 rejects even a one-byte write.',
    };
  },
});
