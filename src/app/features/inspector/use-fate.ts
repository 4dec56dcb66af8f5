import { rememberedFate, type Fate } from '../../../teaching/explain/exchange-status.js';
import { whyWords } from '../../../i18n/catalogs/why.js';
import type { WhyWords } from '../../../i18n/en/why.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';

const fateOf = rememberedFate();

/** The state of an exchange at the playhead. */
export function useFate(exchange: Exchange): Fate {
  const { raftarium } = useApp();
  const moment = useSlice((state) => state.moment);
  const branch = useSlice((state) => state.branch.id);
  return fateOf(raftarium.chronicle(), branch, exchange, moment);
}

export function useWhyWords(): WhyWords {
  return useWordsOf(whyWords);
}
