import { survivePageTranslation } from '../features/bootstrap/survive-translation.ts';

if (typeof document !== 'undefined') survivePageTranslation();
