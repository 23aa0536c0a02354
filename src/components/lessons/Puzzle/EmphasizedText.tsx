/** Renders the parts of a text between asterisks as `<em>`. */
export const EmphasizedText = ({ text }: { readonly text: string }) =>
  text.split('*').map((part, index) => (index % 2 === 1 ? <em key={index}>{part}</em> : part));
