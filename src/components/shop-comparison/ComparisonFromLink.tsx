import { useMemo } from 'react';
import { readShopHash } from '../../features/shop-comparison/settings-url-hash.ts';
import {
  initialFault,
  defaultShopSettings,
  toggleFault,
  type ShopSettings,
} from '../../features/shop-comparison/settings.ts';
import { ArchitectureComparison } from './ArchitectureComparison.tsx';
import { Notice } from '../ui/Notice.tsx';

/**
 * The comparison with the settings from a link, or with the default settings if `hash` is empty or invalid.
 */
export default function ComparisonFromLink({ hash }: { readonly hash: string }) {
  const { setting, notice } = useMemo(() => read(hash), [hash]);
  return (
    <>
      {notice !== undefined && <Notice role="status">{notice}</Notice>}
      <ArchitectureComparison key={hash} initial={setting} isLinked={hash !== ''} />
    </>
  );
}

function read(hash: string): { readonly setting: ShopSettings; readonly notice?: string } {
  if (hash === '') return { setting: toggleFault(defaultShopSettings, initialFault) };
  try {
    return { setting: readShopHash(hash) };
  } catch (error) {
    return { setting: defaultShopSettings, notice: (error as Error).message };
  }
}
