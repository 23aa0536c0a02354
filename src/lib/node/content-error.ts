/**
 * A mistake in a page, an exercise or their metadata. Its message names the file and says what to do, so commands
 * print it without a stack trace.
 */
export class ContentError extends Error {
  // Docusaurus prints the stack of whatever a plugin throws.
  override stack = this.message;
}
