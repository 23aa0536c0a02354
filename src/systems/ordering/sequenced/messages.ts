import type { Entry } from '#solution/total-ordering/sequencer';

export type SequencerMessage =
  /** To the receivers: this entry is now in the order. */
  | { readonly kind: 'entry'; readonly entry: Entry }
  /** To the receivers and the standby: numbers up to this one exist. */
  | { readonly kind: 'heartbeat'; readonly last: number }
  /** To the sequencer: resend the entries in this inclusive range. */
  | { readonly kind: 'resend'; readonly from: number; readonly to: number }
  /** To the standby: store this entry. */
  | { readonly kind: 'copy'; readonly entry: Entry }
  /** From the standby: it has every entry up to this sequence number. */
  | { readonly kind: 'copy-ack'; readonly last: number };
