import { sendParcel, parcelFor } from './domain/external-effects.ts';
import type { PaidOrderHandler } from './bus-service.ts';

/** Sends the parcel for a paid order, once the order and its user are known. */
export const shipPaidOrder: PaidOrderHandler = (orderKey, lookUp) => {
  const order = lookUp(orderKey);
  if (!order) return orderKey;
  const user = lookUp(`user ${order.user}`);
  return user ? sendParcel(parcelFor(order, user)) : `user ${order.user}`;
};
