import { truncate } from '../../grading/sandbox/limit-output.ts';

/** Shows text between backticks as code. The text can come from an imported file, so its length is limited. */
export const TextWithCode = ({ text }: { readonly text: string }) =>
  truncate(text)
    .split('`')
    .map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));
