export { auction, auctionProtocol } from './auction.ts';
export { bidProtocol } from './bid-protocol.ts';
export { echo } from './echo.ts';
export { timedAuction } from './timed-auction.ts';
