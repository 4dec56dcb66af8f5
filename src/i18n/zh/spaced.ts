/** Inserts spaces between Chinese and Latin characters, because a name can be in either script. */
export const spaced = (text: string): string =>
  text.replace(/(?<=\p{Script=Han})(?=\w)|(?<=\w)(?=\p{Script=Han})/gu, ' ');
