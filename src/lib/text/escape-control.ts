/**
 * Data with all its texts as a terminal may print them. An answer may be a stranger's, and a control character in what it
 * says could write to the clipboard, or hide the lines before it.
 */
export const printable = <Data>(data: Data): Data =>
  JSON.parse(JSON.stringify(data), (_, each: unknown) =>
    typeof each === 'string' ? each.replace(/[^\P{Cc}\n\t]/gu, '�') : each,
  ) as Data;
