import { changeAt, type Change } from '../../../teaching/explain/members/change.js';
import type { MemberWords } from '../../../i18n/en/members.js';
import { memberWords } from '../../../i18n/catalogs/members.js';
import type { State } from '../../store/state.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';

export const useMemberWords = (): MemberWords => useWordsOf(memberWords);

/** Selects plain data, which keeps its identity while its content stays the same. */
export function useData<Data>(selector: (state: State) => Data): Data {
  return useSlice(selector, (a, b) => JSON.stringify(a) === JSON.stringify(b));
}

/** A finished change stays in view this long. Live nodes run in real time, so they need longer. */
const [LINGERS, LINGERS_LIVE] = [80, 4000];

export const changeIn = ({ moment, watched }: State): Change | null =>
  changeAt(moment, watched === null ? LINGERS : LINGERS_LIVE);
