import type { ShopCommand } from '../protocol.ts';

export type UserCommand = Extract<ShopCommand, { readonly kind: 'create-user' | 'move-user' }>;
