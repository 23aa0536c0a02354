import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { serveFolder, type StaticServer } from '../../scripts/serve-folder.ts';

const sizes = new Map<string, number>();

/** The compressed size of a file, in bytes. */
export function gzipSize(file: string): number {
  if (!sizes.has(file)) sizes.set(file, gzipSync(readFileSync(file), { level: 9 }).length);
  return sizes.get(file)!;
}

export interface Counted extends StaticServer {
  /** Files served since the last call, each with its compressed size; `ahead` marks a prefetch for another page. */
  takeRequests(): { path: string; gzip: number; ahead: boolean }[];
}

/**
 * Serves a folder, uncompressed, and counts the files.
 *
 * @param allowedOrigin the only other origin that can read the files
 */
export async function serveCounted(folder: string, base = '/', allowedOrigin?: string): Promise<Counted> {
  const requests: { path: string; file: string; ahead: boolean }[] = [];
  const served = await serveFolder(folder, {
    base,
    first(request, response, next) {
      if (allowedOrigin === undefined) return next();
      response.setHeader('access-control-allow-origin', allowedOrigin);
      response.setHeader(
        'access-control-allow-headers',
        request.headers['access-control-request-headers'] ?? '*',
      );
      return request.method === 'OPTIONS' ? response.writeHead(204).end() : next();
    },
    onFile(file, request) {
      const purpose = request.headers['sec-purpose'] ?? request.headers['purpose'];
      requests.push({ path: request.originalUrl, file, ahead: purpose === 'prefetch' });
    },
  });
  return {
    ...served,
    // Compressing a file while it's served would add to the time that's being measured.
    takeRequests: () =>
      requests.splice(0).map(({ file, ...request }) => ({ ...request, gzip: gzipSize(file) })),
  };
}
