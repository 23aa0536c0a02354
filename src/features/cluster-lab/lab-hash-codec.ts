import * as v from 'valibot';
import { labHashPrefix, type LabLink } from '../../systems/raft/lab-link.ts';
import { decodeUrlHash, encodeUrlHash, type UrlHashFormat } from '../progress/url-hash.ts';

const time = v.pipe(v.number(), v.finite(), v.minValue(0));
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const format: UrlHashFormat<LabLink> = {
  name: labHashPrefix,
  noun: 'run',
  schema: v.object({
    scenario: v.string(),
    branch: v.optional(v.object({ scenario: v.string(), from: count, shown: v.boolean() })),
    event: v.optional(count),
    time: v.optional(time),
    usesSolution: v.optional(v.boolean()),
    testFailure: v.optional(v.pipe(v.string(), v.maxLength(500))),
  }),
};

/**
 * Encodes a link as a compressed URL hash.
 *
 * @throws Error with a message for the learner if the scenarios are too long for a link
 */
export const encodeLabHash = (link: LabLink) => encodeUrlHash(link, format);

/**
 * Decodes a URL hash, either compressed or in the plain form that a test prints.
 *
 * @throws Error with a message for the learner if the link is invalid
 */
export const readLabHash = (hash: string) => decodeUrlHash(hash, format);
