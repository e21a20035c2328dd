/** The chunk that reads and restores a page's past. */
export { TextTimeline } from '../../replica/documents/text-timeline.ts';
export { labelsOf } from '../../space/tables/labels.ts';
export { tableOrders } from '../../space/tables/order.ts';
export { restoreVersion } from '../tables/editing.ts';
