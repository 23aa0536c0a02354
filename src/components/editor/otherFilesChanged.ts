import { StateEffect } from '@codemirror/state';
import type { ViewUpdate } from '@codemirror/view';

/** Another file has changed, which may change the type errors in this one. */
export const otherFilesChangedEffect = StateEffect.define();

export const didOtherFilesChange = ({ transactions }: ViewUpdate): boolean =>
  transactions.some(({ effects }) => effects.some((effect) => effect.is(otherFilesChangedEffect)));
