import {
  createExchangeStatusCache,
  type ExchangeStatus,
} from '../../../../teaching/explain/exchange-status.js';
import { messageDetailsWords } from '../../../../i18n/catalogs/message-details.js';
import type { MessageDetailsWords } from '../../../../i18n/en/message-details.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';

const cachedProgressOf = createExchangeStatusCache();

/** The state of an exchange at the playhead. */
export function useExchangeStatus(exchange: Exchange): ExchangeStatus {
  const { raftarium } = useApp();
  const moment = useAppState((state) => state.moment);
  const branch = useAppState((state) => state.branch.id);
  return cachedProgressOf(raftarium.runSource(), branch, exchange, moment);
}

export function useMessageInspectorWords(): MessageDetailsWords {
  return useLocalizedCatalog(messageDetailsWords);
}
