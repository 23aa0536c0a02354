import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { serveFolder, type StaticServer } from '../../scripts/serve-folder.ts';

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
  let requests: ReturnType<Counted['takeRequests']> = [];
  const sizes = new Map<string, number>();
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
      if (!sizes.has(file)) sizes.set(file, gzipSync(readFileSync(file), { level: 9 }).length);
      const purpose = request.headers['sec-purpose'] ?? request.headers['purpose'];
      requests.push({ path: request.originalUrl, gzip: sizes.get(file)!, ahead: purpose === 'prefetch' });
    },
  });
  return {
    ...served,
    takeRequests() {
      const taken = requests;
      requests = [];
      return taken;
    },
  };
}
