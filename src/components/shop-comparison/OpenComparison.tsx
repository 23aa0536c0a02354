import { useMemo } from 'react';
import { readShopHash } from '../../features/shop-comparison/link.ts';
import {
  firstFault,
  defaultSetting,
  toggle,
  type Setting,
} from '../../features/shop-comparison/comparison-state.ts';
import { Comparison } from './Comparison.tsx';

/** The comparison with the setting from a link, or with its first question. */
export function OpenComparison({ hash }: { readonly hash: string }) {
  const { setting, notice } = useMemo(() => read(hash), [hash]);
  return (
    <Comparison
      key={hash}
      opening={setting}
      isLinked={hash !== ''}
      {...(notice !== undefined && { notice })}
    />
  );
}

function read(hash: string): { readonly setting: Setting; readonly notice?: string } {
  if (hash === '') return { setting: toggle(defaultSetting, firstFault) };
  try {
    return { setting: readShopHash(hash) };
  } catch (error) {
    return { setting: defaultSetting, notice: (error as Error).message };
  }
}
