class Solution:
    def minMeetingRooms(self, intervals: list[list[int]]) -> int:
        starts = sorted(start for start, _ in intervals)
        ends = sorted(end for _, end in intervals)
        rooms = reused = 0
        for start in starts:
            if ends[reused] <= start:
                reused += 1
            else:
                rooms += 1
        return rooms
