import { ensureBuild } from '../../../scripts/local-build.ts';

/**
 * The folder of the build that `npm start` serves. It's built first if the course has changed.
 *
 * @throws Error if the build fails
 */
export async function builtSite(): Promise<string> {
  const { folder, error } = await ensureBuild();
  if (error !== undefined) throw new Error(`The build failed.\n${error}`);
  return folder!;
}
