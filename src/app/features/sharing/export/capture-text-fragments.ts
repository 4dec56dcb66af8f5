import { RIGHT_TO_LEFT_LETTER } from '../../../ui/text-direction.js';

/** A part of a text that lies on one line and runs in one direction. */
interface TextFragment {
  readonly text: string;
  readonly box: DOMRect;
  readonly isRightToLeft: boolean;
}

/** Words with single spaces between them. Wider gaps are kept by position, because SVG would collapse them. */
const PHRASE = /\S+(?:[^\S\t]\S+)*/g;
const CHARACTER = /\S\p{M}*/gu;

/** Splits a text where the browser has broken a line or changed direction. `direction` is that of its paragraph. */
export function captureTextFragments(node: Text, direction: string): readonly TextFragment[] {
  const range = node.ownerDocument.createRange();
  const select = (from: number, to: number): Range => {
    range.setStart(node, from);
    range.setEnd(node, to);
    return range;
  };
  const boxesOf = (from: number, to: number): readonly DOMRect[] =>
    Array.from(select(from, to).getClientRects()).filter(({ width }) => width > 0);

  /** The browser reports one box for each fragment. This finds the characters in each box. */
  function splitPhrase(phrase: string, start: number): readonly { from: number; to: number }[] {
    const boxes = boxesOf(start, start + phrase.length);
    if (boxes.length <= 1) return boxes.map(() => ({ from: start, to: start + phrase.length }));
    const parts: { from: number; to: number; box: DOMRect }[] = [];
    for (const { index, 0: character } of phrase.matchAll(CHARACTER)) {
      const [from, to] = [start + index, start + index + character.length];
      const own = boxesOf(from, to).at(-1);
      const box = own && boxes.find((one) => containsCharacter(one, own));
      const last = parts.at(-1);
      if (box !== undefined && box !== last?.box) parts.push({ from, to, box });
      else if (last !== undefined && (box !== undefined || last.to === from)) last.to = to;
    }
    return parts;
  }

  return Array.from(node.data.matchAll(PHRASE))
    .flatMap(({ index, 0: phrase }) => splitPhrase(phrase, index))
    .map(({ from, to }) => {
      const text = node.data.slice(from, to).replaceAll(/\s/g, ' ');
      const isPunctuation = !/[\p{L}\p{N}]/u.test(text);
      const boxes = boxesOf(from, to);
      return {
        text,
        box: boxes.reduce((a, b) => (b.width > a.width ? b : a), new DOMRect()),
        isRightToLeft: isPunctuation ? direction === 'rtl' : RIGHT_TO_LEFT_LETTER.test(text),
      };
    });
}

function containsCharacter(box: DOMRect, { left, top, width }: DOMRect): boolean {
  const middle = left + width / 2;
  return Math.abs(top - box.top) < 2 && box.left <= middle && middle <= box.right;
}
