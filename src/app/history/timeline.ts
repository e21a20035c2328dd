/** The chunk that reads and restores a page's past. */
export { LogReader } from '../../space/reading/log-reader.ts';
export { catchUp, readTimeline, readVersion } from '../../space/reading/read-timeline.ts';
export { labelsOf } from '../../space/tables/labels.ts';
export { pastTableOrders } from '../../space/tables/past-order.ts';
export { restoreVersion } from '../../workspace/editing/restore-version.ts';
export { pageChangesOf } from '../../workspace/changes/pages/page-changes.ts';
export { mergedPages } from './merged-pages.ts';
export { momentAt, NamedMoment } from './moments.ts';
