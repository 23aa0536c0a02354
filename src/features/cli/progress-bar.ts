import colors from 'picocolors';

/** A bar that is `width` columns wide. It's empty only when nothing is solved, and full only when everything is. */
export function progressBar(solved: number, total: number, width: number): string {
  const proportional = Math.floor((solved / total) * width);
  const filled = solved > 0 ? Math.max(1, proportional) : 0;
  return colors.green('█'.repeat(filled)) + colors.dim('░'.repeat(width - filled));
}
