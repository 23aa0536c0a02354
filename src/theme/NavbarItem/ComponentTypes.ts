import ComponentTypes from '@theme-original/NavbarItem/ComponentTypes';
import { ShortcutsNavbarItem } from '../../components/ui/Shortcuts/ShortcutsNavbarItem.tsx';

export default { ...ComponentTypes, 'custom-shortcuts': ShortcutsNavbarItem };
